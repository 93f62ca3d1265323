using Comparison.Columns;
using Comparison.Modes;
using Microsoft.Data.Sqlite;
using TaskDispatch.Store;

namespace Samples.Tests.Comparison;

/// <summary>The lesson's counts on a real database. The cluster is not started; the tests write the results.</summary>
public sealed class WorkCounterTests : IAsyncLifetime
{
    private const int Tasks = 3;

    private readonly Column _column = new(PromotionMode.Automatic, new Workload(1, 1));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private WorkCounter Counter => _column.Counter;

    public async ValueTask InitializeAsync()
    {
        await _column.Cluster.Store.InitializeAsync(Cancel);
        for (var task = 1; task <= Tasks; task++)
        {
            await _column.Cluster.Store.EnqueueAsync(new NewTask($"task {task}", "payload", 1), Cancel);
        }
    }

    public ValueTask DisposeAsync() => _column.DisposeAsync();

    [Fact]
    public async Task Results_and_late_writes_are_counted_once()
    {
        await RecordAsync(task: 1, term: 2);
        await Assert.ThrowsAsync<StaleTermException>(() => RecordAsync(task: 1, term: 1));
        await _column.SetFenceAsync(isOn: false, Cancel);
        await RecordAsync(task: 1, term: 1);
        await RecordAsync(task: 2, term: 2);

        Assert.Equal((2L, 0L, 0L), (Counter.Done, Counter.Lost, Counter.RecordedTwice));
        Assert.Equal(new LateWrites(Accepted: 1, Rejected: 1), Counter.LateWrites);
    }

    [Fact]
    public async Task A_lost_task_and_a_second_result_are_detected()
    {
        await RecordAsync(task: 1, term: 1);
        await using var connection = await OpenAsync();
        await using var damage = new SqliteCommand(
            "DELETE FROM task WHERE id = 2; DELETE FROM result; UPDATE task SET state = 'queued'", connection);
        await damage.ExecuteNonQueryAsync(Cancel);

        await RecordAsync(task: 1, term: 1);

        Assert.Equal((1L, 1L, 1L), (Counter.Done, Counter.Lost, Counter.RecordedTwice));
    }

    [Fact]
    public async Task The_cost_of_an_update_does_not_depend_on_the_tasks_done_before()
    {
        await RecordAsync(task: 1, term: 1);
        var atFirst = await CountInstructionsAsync();
        await using (var connection = await OpenAsync())
        {
            await using var anHour = new SqliteCommand(
                """
                WITH RECURSIVE ids (id) AS (SELECT 4 UNION ALL SELECT id + 1 FROM ids LIMIT 72000)
                    INSERT INTO task (id, client_key, payload, rounds, state) SELECT id, id, '', 1, 'done' FROM ids;
                INSERT INTO attempt (task_id, result, worker, term, outcome) SELECT id, '', 'n1', 1, 'Recorded' FROM task WHERE id > 3;
                """,
                connection);
            await anHour.ExecuteNonQueryAsync(Cancel);
        }

        await Counter.UpdateAsync(Tasks, Cancel);

        Assert.Equal(72_001, Counter.Done);
        Assert.InRange(await CountInstructionsAsync(), 1, atFirst);
    }

    /// <summary>Counts the instructions of SQLite's virtual machine in one update, which reuses the only pooled connection.</summary>
    private async Task<int> CountInstructionsAsync()
    {
        var count = 0;
        await using (var connection = await OpenAsync())
        {
            SQLitePCL.raw.sqlite3_progress_handler(connection.Handle, 1, OnInstruction, null);
        }

        await Counter.UpdateAsync(Tasks, Cancel);
        return count;

        int OnInstruction(object state)
        {
            count++;
            return 0;
        }
    }

    private async Task<SqliteConnection> OpenAsync()
    {
        var connection = new SqliteConnection(_column.Cluster.ConnectionString);
        await connection.OpenAsync(Cancel);
        return connection;
    }

    private async Task RecordAsync(long task, long term)
    {
        await _column.Cluster.Store.RecordResultAsync(new Fence("tasks", term, "n1"), task, "n1", "result", Cancel);
        await Counter.UpdateAsync(Tasks, Cancel);
    }
}
