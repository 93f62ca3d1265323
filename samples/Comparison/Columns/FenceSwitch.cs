using Microsoft.Data.Sqlite;

namespace Comparison.Columns;

/// <summary>Turns off fencing in a cluster's database, so that it accepts writes in any term. Not thread-safe.</summary>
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

    public bool IsOn { get; private set; } = true;

    public async Task SetAsync(bool isOn, CancellationToken cancellationToken)
    {
        await using var connection = new SqliteConnection(connectionString);
        await connection.OpenAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = isOn ? On : Off;
        await command.ExecuteNonQueryAsync(cancellationToken);
        IsOn = isOn;
    }
}
