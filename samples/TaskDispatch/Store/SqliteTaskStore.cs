using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace TaskDispatch.Store;

/// <summary>
/// Tasks in an SQLite file, shared by the processes of one machine. Not for network file systems.
/// </summary>
/// <remarks>
/// A process that is paused (SIGSTOP) during a write holds the file's write lock and blocks all other writers until it resumes or is
/// killed. A write takes about a millisecond, so at 50 writes per second this affects one pause in twenty. To avoid it, use PostgreSQL,
/// which times out such a transaction.
/// </remarks>
public sealed class SqliteTaskStore : SqlTaskStore
{
    // FULL flushes a commit to disk before acknowledging it, so that it also survives a power failure.
    private const string PerConnection = "PRAGMA busy_timeout = 5000; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;";

    private const string Schema =
        """
        CREATE TABLE IF NOT EXISTS fence (election TEXT NOT NULL PRIMARY KEY, term INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS task (
            id INTEGER PRIMARY KEY AUTOINCREMENT, client_key TEXT NOT NULL UNIQUE, payload TEXT NOT NULL, rounds INTEGER NOT NULL,
            state TEXT NOT NULL CHECK (state IN ('queued', 'assigned', 'done')), worker TEXT, deadline_unix_ms INTEGER,
            assignments INTEGER NOT NULL DEFAULT 0);
        CREATE INDEX IF NOT EXISTS task_by_state ON task (state, id);
        CREATE TABLE IF NOT EXISTS result (
            task_id INTEGER PRIMARY KEY REFERENCES task (id), result TEXT NOT NULL, worker TEXT NOT NULL, term INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS attempt (
            id INTEGER PRIMARY KEY AUTOINCREMENT, task_id INTEGER NOT NULL REFERENCES task (id), result TEXT NOT NULL,
            worker TEXT NOT NULL, term INTEGER NOT NULL, outcome TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS refused_write (
            id INTEGER PRIMARY KEY AUTOINCREMENT, election TEXT NOT NULL, member TEXT NOT NULL, term INTEGER NOT NULL,
            highest_term INTEGER NOT NULL, operation TEXT NOT NULL);
        """;

    private readonly string _connectionString;

    /// <param name="connectionString">For example <c>Data Source=tasks.db</c>.</param>
    public SqliteTaskStore(string connectionString) => _connectionString = connectionString;

    public override async Task InitializeAsync(CancellationToken cancellationToken)
    {
        await using var connection = await OpenAsync(cancellationToken);
        // WAL mode allows reads while another process writes. The setting is persisted in the file.
        await connection.ExecuteAsync("PRAGMA journal_mode = WAL", cancellationToken);
        await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
        await connection.ExecuteAsync(Schema, cancellationToken);
        await transaction.CommitAsync(CancellationToken.None);
    }

    public override ValueTask DisposeAsync()
    {
        using var connection = new SqliteConnection(_connectionString);
        SqliteConnection.ClearPool(connection);
        return ValueTask.CompletedTask;
    }

    /// <remarks>Transactions use BEGIN IMMEDIATE, the provider's default, which takes the write lock before the first read.</remarks>
    protected override async Task<DbConnection> OpenAsync(CancellationToken cancellationToken)
    {
        var connection = new SqliteConnection(_connectionString);
        try
        {
            await connection.OpenAsync(cancellationToken);
            await connection.ExecuteAsync(PerConnection, cancellationToken);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }
}
