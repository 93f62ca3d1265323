using System.Diagnostics;
using Microsoft.Data.Sqlite;

namespace TaskDispatch.Cluster;

/// <summary>
/// Holds the database's write lock while a worker has a task. The leader's next write is then that task's result, and it blocks on the lock
/// after the leader has already checked its leadership.
/// </summary>
internal sealed class WriteGate : IDisposable
{
    private const string InProgress =
        """
        SELECT (SELECT count(*) FROM task WHERE state = 'queued') = 0
           AND coalesce((SELECT state FROM task ORDER BY id DESC LIMIT 1), '') = 'assigned'
        """;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(3);

    /// <summary>Longer than a worker needs for a small task.</summary>
    private static readonly TimeSpan TaskTime = TimeSpan.FromMilliseconds(200);

    private readonly SqliteConnection _connection;
    private readonly SqliteTransaction _transaction;

    private WriteGate(SqliteConnection connection, SqliteTransaction transaction) =>
        (_connection, _transaction) = (connection, transaction);

    /// <summary>Completes when a result is waiting for the lock. Returns null on timeout.</summary>
    public static async Task<WriteGate?> CloseAsync(string connectionString, TimeSpan timeout, CancellationToken cancellationToken)
    {
        for (var waiting = Stopwatch.StartNew(); waiting.Elapsed < timeout;
            await Task.Delay(PollInterval, TimeProvider.System, cancellationToken))
        {
            if (TryClose(connectionString) is not { } gate)
            {
                continue;
            }

            try
            {
                if (gate.IsTaskInProgress())
                {
                    await Task.Delay(TaskTime, TimeProvider.System, cancellationToken);
                    return gate;
                }
            }
            catch
            {
                gate.Dispose();
                throw;
            }

            gate.Dispose();
        }

        return null;
    }

    /// <summary>Takes the write lock, or returns null if it is still busy after a second.</summary>
    private static WriteGate? TryClose(string connectionString)
    {
        const int Busy = 5;
        var connection = new SqliteConnection(connectionString) { DefaultTimeout = 1 };
        try
        {
            connection.Open();
            return new WriteGate(connection, connection.BeginTransaction());
        }
        catch (SqliteException error)
        {
            connection.Dispose();
            if (error.SqliteErrorCode == Busy)
            {
                return null;
            }

            throw;
        }
    }

    private bool IsTaskInProgress()
    {
        using var command = _connection.CreateCommand();
        command.CommandText = InProgress;
        return command.ExecuteScalar() is 1L;
    }

    /// <summary>Releases the write lock.</summary>
    public void Dispose()
    {
        _transaction.Dispose();
        _connection.Dispose();
    }
}
