using System.Data;
using Failover.Fencing;
using Npgsql;

namespace Samples.Tests.Guides;

/// <summary>The errors of a transaction that waits for the SQL fence on PostgreSQL.</summary>
public sealed class FenceContentionTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_timeout_on_the_first_insert_is_not_reported_as_a_duplicate_key()
    {
        await using var database = await PostgresDatabase.CreateAsync();

        // The sequence counts inserts, including those that are blocked or rolled back.
        await database.ExecuteAsync($"{PostgresDatabase.CreateFence}; ALTER TABLE fence ADD attempt SERIAL");
        await using var connection = await database.Source.OpenConnectionAsync(Token);
        await using var holder = await connection.BeginTransactionAsync(Token);
        await SqlFence.EnterAsync(holder, "prices", 1, Token);
        await using var withTimeout = NpgsqlDataSource.Create($"{database.ConnectionString};Command Timeout=2");

        var waiter = EnterAsync(withTimeout, IsolationLevel.ReadCommitted);
        await Eventually.TrueAsync("the waiter neither failed nor repeated its insert", async () =>
            waiter.IsCompleted || await database.ReadNumberAsync("SELECT last_value FROM fence_attempt_seq") > 2);
        await holder.CommitAsync(Token);

        var error = await Assert.ThrowsAsync<NpgsqlException>(() => waiter);
        Assert.IsType<TimeoutException>(error.InnerException);
    }

    [Fact]
    public async Task Transactions_of_one_term_conflict_under_repeatable_read()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await database.ExecuteAsync($"{PostgresDatabase.CreateFence}; INSERT INTO fence VALUES ('prices', 1)");
        await using var connection = await database.Source.OpenConnectionAsync(Token);
        await using var holder = await connection.BeginTransactionAsync(Token);
        await SqlFence.EnterAsync(holder, "prices", 1, Token);

        var readCommitted = EnterAsync(database.Source, IsolationLevel.ReadCommitted);
        var repeatableRead = EnterAsync(database.Source, IsolationLevel.RepeatableRead);
        await database.WaitForNumberAsync(
            2, "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'");
        await holder.CommitAsync(Token);

        await readCommitted;
        var error = await Assert.ThrowsAsync<PostgresException>(() => repeatableRead);
        Assert.Equal(PostgresErrorCodes.SerializationFailure, error.SqlState);
    }

    private static async Task EnterAsync(NpgsqlDataSource source, IsolationLevel isolation)
    {
        await using var connection = await source.OpenConnectionAsync(Token);
        await using var transaction = await connection.BeginTransactionAsync(isolation, Token);
        await SqlFence.EnterAsync(transaction, "prices", 1, Token);
        await transaction.CommitAsync(Token);
    }
}
