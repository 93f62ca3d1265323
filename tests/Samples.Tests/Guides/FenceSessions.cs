using System.Data;
using Failover.Fencing;
using Npgsql;

namespace Samples.Tests.Guides;

/// <summary>
/// A PostgreSQL database with a fence, and sessions of two roles without special privileges. A session stays open until disposal, so one
/// that a test does not use again stands for a frozen process.
/// </summary>
internal sealed class FenceSessions(PostgresDatabase database) : IAsyncDisposable
{
    public const string Election = "prices";

    private readonly string _password = $"{Guid.NewGuid():N}";
    private readonly List<NpgsqlConnection> _connections = [];

    public PostgresDatabase Database => database;

    public string Role { get; } = $"shop_{Guid.NewGuid():N}";

    public string OtherRole => $"{Role}_other";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<FenceSessions> CreateAsync()
    {
        var sessions = new FenceSessions(await PostgresDatabase.CreateAsync());
        await sessions.Database.ExecuteAsync(
            $"""
            CREATE ROLE {sessions.Role} LOGIN PASSWORD '{sessions._password}';
            CREATE ROLE {sessions.OtherRole} LOGIN PASSWORD '{sessions._password}';
            {PostgresDatabase.CreateFence};
            CREATE SCHEMA staging;
            CREATE TABLE staging.fence (LIKE fence INCLUDING ALL);
            CREATE TABLE line (text TEXT);
            GRANT USAGE ON SCHEMA staging TO public;
            GRANT ALL ON fence, staging.fence, line TO public;
            """);
        return sessions;
    }

    public static async Task<object?> RunAsync(NpgsqlTransaction transaction, string sql)
    {
        await using var command = new NpgsqlCommand(sql, transaction.Connection, transaction);
        return await command.ExecuteScalarAsync(Token);
    }

    /// <param name="settings">Overrides settings of the connection string.</param>
    /// <param name="isolation">The transaction's isolation level.</param>
    public async Task<NpgsqlTransaction> BeginAsync(string settings = "", IsolationLevel isolation = IsolationLevel.ReadCommitted)
    {
        var connection = new NpgsqlConnection(
            $"{database.ConnectionString};Username={Role};Password={_password};Pooling=false;Command Timeout=0;{settings}");
        _connections.Add(connection);
        await connection.OpenAsync(Token);
        return await connection.BeginTransactionAsync(isolation, Token);
    }

    public async Task<NpgsqlTransaction> EnterAsync(long term, string election = Election, string settings = "")
    {
        var transaction = await BeginAsync(settings);
        await SqlFence.EnterAsync(transaction, election, term, Token).SoonAsync();
        return transaction;
    }

    public async Task CommitAsync(long term) => await (await EnterAsync(term)).CommitAsync(Token);

    /// <summary>Returns when the transaction waits for the fence's row. The result completes when it has entered.</summary>
    public async Task<Task> QueueAsync(NpgsqlTransaction transaction, long term)
    {
        var isBlocked = $"SELECT sign(cardinality(pg_blocking_pids({transaction.Connection!.ProcessID})))::bigint";
        var entering = SqlFence.EnterAsync(transaction, Election, term, Token);
        await Eventually.TrueAsync(
            "the transaction does not wait", async () => entering.IsCompleted || await database.ReadNumberAsync(isBlocked) == 1);
        Assert.False(entering.IsCompleted, $"The transaction did not wait for the fence. {entering.Exception}");
        return entering;
    }

    public async ValueTask DisposeAsync()
    {
        // The server ends the sessions first, because closing a connection would wait for its running command.
        await database.ExecuteAsync(
            $"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename IN ('{Role}', '{OtherRole}')");
        foreach (var connection in _connections)
        {
            await Record.ExceptionAsync(() => connection.DisposeAsync().AsTask());
        }

        await database.ExecuteAsync($"DROP ROLE {Role}, {OtherRole}");
        await database.DisposeAsync();
    }
}
