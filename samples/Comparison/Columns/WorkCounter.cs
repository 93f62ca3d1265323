using Microsoft.Data.Sqlite;

namespace Comparison.Columns;

/// <summary>
/// Counts a cluster's tasks. It reads each result only once, so its cost does not grow during a lesson. One thread updates it, and any
/// thread may read it.
/// </summary>
internal sealed class WorkCounter(string connectionString)
{
    /// <summary>The open tasks are counted first, so that a task that is completed in between does not appear to be lost.</summary>
    private const string Sql =
        """
        SELECT (SELECT count(*) FROM task WHERE state IN ('queued', 'assigned')), (SELECT count(*) FROM refused_write);
        SELECT id, term, task_id, outcome = 'Recorded' FROM attempt WHERE id > @last ORDER BY id;
        """;

    private readonly HashSet<long> _done = [];
    private long _lastAttempt;
    private long _highestTerm;

    public long Done => _done.Count;

    /// <summary>The number of acknowledged tasks that are neither open nor done.</summary>
    public long Lost { get; private set; }

    public long RecordedTwice { get; private set; }

    public LateWrites LateWrites { get; set; }

    /// <summary>Reads the new results, and compares the total with the number of tasks that were acknowledged before the call.</summary>
    public async Task UpdateAsync(int acknowledged, CancellationToken cancellationToken)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancellationToken);
        await using var command = new SqliteCommand(Sql, connection);
        command.Parameters.AddWithValue("@last", _lastAttempt);
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        await rows.ReadAsync(cancellationToken);
        var open = rows.GetInt64(0);
        var rejected = rows.GetInt64(1);
        var accepted = LateWrites.Accepted;

        await rows.NextResultAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            _lastAttempt = rows.GetInt64(0);
            var term = rows.GetInt64(1);
            accepted += term < _highestTerm ? 1 : 0;
            _highestTerm = Math.Max(_highestTerm, term);
            if (rows.GetBoolean(3) && !_done.Add(rows.GetInt64(2)))
            {
                RecordedTwice++;
            }
        }

        LateWrites = new LateWrites(accepted, rejected);
        Lost = Math.Max(0, acknowledged - open - Done);
    }
}
