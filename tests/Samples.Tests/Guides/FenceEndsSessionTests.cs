using System.Data;
using Failover.Fencing;
using Failover.Testing;
using Npgsql;
using static Samples.Tests.Guides.FenceSessions;

namespace Samples.Tests.Guides;

/// <summary>On PostgreSQL, a successor ends the sessions that entered its election's fence with a lower term.</summary>
public sealed class FenceEndsSessionTests
{
    /// <summary>A recovery raises the terms to the Unix time in microseconds.</summary>
    internal const long Recovered = 1_800_000_000_000_000;

    public enum Activity
    {
        Idle,
        Copying,
        RunningLongStatement,
        NotReadingResult,
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Activity.Idle)]
    [InlineData(Activity.Copying)]
    [InlineData(Activity.RunningLongStatement)]
    [InlineData(Activity.NotReadingResult)]
    public async Task The_former_leader_is_ended_whatever_it_is_doing(Activity activity)
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var former = await sessions.EnterAsync(term: 1);
        await RunAsync(former, "INSERT INTO line VALUES ('late')");
        await using var large = new NpgsqlCommand("SELECT repeat('x', 1000) FROM generate_series(1, 100000)", former.Connection);
        var running = Task.CompletedTask;
        switch (activity)
        {
            case Activity.Copying:
                await former.Connection!.BeginTextImportAsync("COPY line FROM STDIN", Token);
                break;
            case Activity.RunningLongStatement:
                running = RunAsync(former, "SELECT pg_sleep(600)");
                await sessions.Database.WaitForNumberAsync(
                    1, "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'");
                break;
            case Activity.NotReadingResult:
                await large.ExecuteReaderAsync(Token);
                break;
        }

        await sessions.CommitAsync(term: 2);

        await Record.ExceptionAsync(running.SoonAsync);
        Assert.Equal(2, await sessions.Database.ReadNumberAsync("SELECT term FROM fence"));
        Assert.Equal(0, await sessions.Database.ReadNumberAsync("SELECT count(*) FROM line"));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(1_048_574, 1_048_575)]
    [InlineData(1_048_575, 1_048_576)]
    [InlineData(4_294_967_295, 4_294_967_296)]
    [InlineData(7, Recovered)]
    [InlineData(Recovered, Recovered + 1)]
    [InlineData(Recovered, Recovered + 86_400_000_000)]
    [InlineData(long.MaxValue - 1, long.MaxValue)]
    public async Task Any_lower_term_is_ended_even_while_it_inserts_the_first_row(long lower, long higher)
    {
        await using var sessions = await CreateAsync();
        var former = await sessions.EnterAsync(lower);

        await sessions.CommitAsync(higher);

        // Over a Unix socket, the client sees a broken pipe instead of error 57P01.
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => former.CommitAsync(Token));
        Assert.Equal(higher, await sessions.Database.ReadNumberAsync("SELECT term FROM fence"));
    }

    [Theory]
    [InlineData(IsolationLevel.ReadCommitted)]
    [InlineData(IsolationLevel.RepeatableRead)]
    [InlineData(IsolationLevel.Serializable)]
    public async Task A_leadership_ends_its_predecessor_at_each_isolation_level(IsolationLevel isolation)
    {
        await using var sessions = await CreateAsync();
        var election = new FakeElection(Election);
        await sessions.CommitAsync(term: 1);
        await SqlFence.EnterAsync(await sessions.BeginAsync(), election.Grant(), Token);
        var successor = await sessions.BeginAsync(isolation: isolation);

        await SqlFence.EnterAsync(successor, election.Grant(), Token).SoonAsync();

        await successor.CommitAsync(Token);
        Assert.Equal(2, await sessions.Database.ReadNumberAsync("SELECT term FROM fence"));
    }

    [Fact]
    public async Task The_waiting_transactions_of_the_former_leader_are_ended()
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        await sessions.EnterAsync(term: 1);
        List<Task> waiters = [];
        for (var count = 0; count < 3; count++)
        {
            waiters.Add(await sessions.QueueAsync(await sessions.BeginAsync(), term: 1));
        }

        await sessions.CommitAsync(term: 2);

        // A waiter can receive the row before its signal, so only the server shows that all have ended.
        await Record.ExceptionAsync(() => Task.WhenAll(waiters).SoonAsync());
        await sessions.Database.WaitForNumberAsync(
            0, $"SELECT count(*) FROM pg_stat_activity WHERE usename = '{sessions.Role}' AND xact_start IS NOT NULL");
    }

    [Fact]
    public async Task The_former_leader_is_ended_if_a_foreign_key_lock_shares_the_row()
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        await sessions.EnterAsync(term: 1);
        var reader = await sessions.BeginAsync();
        await RunAsync(reader, "SELECT FROM fence FOR KEY SHARE");

        await sessions.CommitAsync(term: 2);

        await reader.CommitAsync(Token);
        Assert.Equal(2, await sessions.Database.ReadNumberAsync("SELECT term FROM fence"));
    }

    [Fact]
    public async Task A_transaction_that_entered_inside_a_released_savepoint_is_ended()
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var former = await sessions.BeginAsync();
        await former.SaveAsync("step", Token);
        await SqlFence.EnterAsync(former, Election, 1, Token);
        await former.ReleaseAsync("step", Token);

        await sessions.CommitAsync(term: 2);

        await Assert.ThrowsAnyAsync<NpgsqlException>(() => former.CommitAsync(Token));
    }

    /// <summary>PostgreSQL leaves the row locked for a waiter whose condition no longer holds.</summary>
    [Fact]
    public async Task A_transaction_that_was_rejected_after_it_waited_for_the_successor_is_ended()
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var first = await sessions.EnterAsync(term: 2);
        var former = await sessions.BeginAsync();
        var entering = await sessions.QueueAsync(former, term: 1);
        await first.CommitAsync(Token);
        await Assert.ThrowsAsync<StaleTermException>(entering.SoonAsync);

        await sessions.CommitAsync(term: 2);

        await Assert.ThrowsAnyAsync<NpgsqlException>(() => former.CommitAsync(Token));
    }

    [Fact]
    public async Task A_role_with_pg_signal_backend_ends_the_session_of_another_role()
    {
        await using var sessions = await CreateAsync();
        await sessions.Database.ExecuteAsync($"GRANT pg_signal_backend TO {sessions.Role}");
        var former = await sessions.EnterAsync(term: 1, settings: $"Username={sessions.OtherRole}");

        await sessions.CommitAsync(term: 2);

        await Assert.ThrowsAnyAsync<NpgsqlException>(() => former.CommitAsync(Token));
    }
}
