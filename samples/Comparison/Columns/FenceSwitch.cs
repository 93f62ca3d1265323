using Microsoft.Data.Sqlite;

namespace Comparison.Columns;

/// <summary>
/// Turns off fencing in a cluster's database, so that it accepts writes in any term, and counts the stale writes. Not thread-safe.
/// </summary>
internal sealed class FenceSwitch(string connectionString)
{
    /// <summary>A trigger resets the stored term after every update, so that no term is ever stale.</summary>
    private const string Off =
        """
        CREATE TRIGGER IF NOT EXISTS any_term AFTER UPDATE ON fence BEGIN
            UPDATE fence SET term = 0 WHERE election = NEW.election;
        END;
        UPDATE fence SET term = 0;
        """;

    private const string On =
        """
        DROP TRIGGER IF EXISTS any_term;
        UPDATE fence SET term = max(term, coalesce((SELECT max(term) FROM attempt), 0));
        """;

    private long _lastAttempt;
    private long _highestTerm;

    /// <summary>The number of results that a replaced leader recorded after its successor had recorded one.</summary>
    public int RecordedByReplaced { get; private set; }

    public async Task SetAsync(bool isOn, CancellationToken cancellationToken)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = isOn ? On : Off;
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    /// <summary>Processes the results recorded since the last call.</summary>
    public async Task CountAsync(CancellationToken cancellationToken)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT id, term FROM attempt WHERE id > @last ORDER BY id";
        command.Parameters.AddWithValue("@last", _lastAttempt);
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            _lastAttempt = rows.GetInt64(0);
            var term = rows.GetInt64(1);
            RecordedByReplaced += term < _highestTerm ? 1 : 0;
            _highestTerm = Math.Max(_highestTerm, term);
        }
    }
}
