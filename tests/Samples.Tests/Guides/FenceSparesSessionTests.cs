using Failover.Fencing;
using Npgsql;
using static Samples.Tests.Guides.FenceEndsSessionTests;
using static Samples.Tests.Guides.FenceSessions;

namespace Samples.Tests.Guides;

/// <summary>On PostgreSQL, the fence ends no session unless it entered the same election's fence with a lower term.</summary>
public sealed class FenceSparesSessionTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(2)]
    [InlineData(1_048_575)]
    [InlineData(1_048_576)]
    [InlineData(Recovered)]
    [InlineData(long.MaxValue)]
    public async Task The_same_term_waits(long term)
    {
        await using var sessions = await CreateAsync();

        await AssertWaitsAsync(sessions, await sessions.EnterAsync(term), term);
    }

    [Theory]
    [InlineData(2, 3)]
    [InlineData(1_048_575, 1_048_576)]
    [InlineData(4_294_967_295, 4_294_967_296)]
    [InlineData(7, Recovered)]
    [InlineData(Recovered, Recovered + 1)]
    public async Task A_lower_term_waits_and_is_rejected(long lower, long higher)
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var holder = await sessions.EnterAsync(higher);

        await Assert.ThrowsAsync<StaleTermException>(() => AssertWaitsAsync(sessions, holder, lower));

        Assert.Equal(higher, await sessions.Database.ReadNumberAsync("SELECT term FROM fence"));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(Recovered)]
    public async Task A_holder_is_spared_if_its_lower_terms_are_in_other_fences_or_were_raised(long term)
    {
        await using var sessions = await CreateAsync();
        var holder = await sessions.EnterAsync(term - 1);
        await SqlFence.EnterAsync(holder, Election, term, Token);
        await SqlFence.EnterAsync(holder, "orders", 1, Token);
        await SqlFence.EnterAsync(holder, Election, term, Token);
        await RunAsync(holder, "SET LOCAL search_path = staging");
        await SqlFence.EnterAsync(holder, Election, 1, Token);

        await AssertWaitsAsync(sessions, holder, term);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(Recovered)]
    public async Task Lower_terms_of_another_election_or_schema_are_spared_when_a_former_leader_is_ended(long term)
    {
        await using var sessions = await CreateAsync();
        NpgsqlTransaction[] others =
        [
            await sessions.EnterAsync(term - 1, "orders"),
            await sessions.EnterAsync(term - 1, "Prices"),
            await sessions.EnterAsync(term - 1, settings: "Search Path=staging"),
        ];
        await sessions.EnterAsync(term - 1);

        await sessions.CommitAsync(term);

        await Task.WhenAll(others.Select(other => other.CommitAsync(Token)));
        Assert.Equal(3, await sessions.Database.ReadNumberAsync(
            $"SELECT count(*) FROM (TABLE fence UNION ALL TABLE staging.fence) AS fences WHERE term = {term - 1}"));
    }

    /// <summary>The tables of a copied database have the same object ids.</summary>
    [Fact]
    public async Task A_lower_term_in_a_copy_of_the_database_is_spared()
    {
        await using var sessions = await CreateAsync();
        await using var copy = await sessions.Database.CopyAsync();
        var other = await sessions.EnterAsync(term: 1, settings: $"Database={copy.Name}");
        await sessions.EnterAsync(term: 1);

        await sessions.CommitAsync(term: 2);

        await other.CommitAsync(Token);
        Assert.Equal(1, await copy.ReadNumberAsync("SELECT term FROM fence"));
    }

    /// <summary>An administrator, or an earlier release.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(long.MaxValue)]
    public async Task A_holder_that_published_no_term_is_spared(long term)
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var holder = await sessions.BeginAsync();
        await RunAsync(
            holder,
            $"""
            UPDATE fence SET term = term;
            SELECT pg_advisory_xact_lock_shared(1), pg_advisory_xact_lock_shared(hashtext('{Election}'), 1),
                pg_advisory_xact_lock_shared(hashtextextended('{Election}', 0))
            """);

        await AssertWaitsAsync(sessions, holder, term);
    }

    [Fact]
    public async Task A_transaction_that_was_rejected_at_once_is_spared()
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 2);
        var rejected = await sessions.BeginAsync();
        await Assert.ThrowsAsync<StaleTermException>(() => SqlFence.EnterAsync(rejected, Election, 1, Token));
        await sessions.EnterAsync(term: 2);

        await sessions.CommitAsync(term: 3);

        await RunAsync(rejected, "INSERT INTO line VALUES ('rejected')");
        await rejected.CommitAsync(Token);
        Assert.Equal(1, await sessions.Database.ReadNumberAsync("SELECT count(*) FROM line"));
    }

    [Fact]
    public async Task The_successor_waits_for_a_role_whose_sessions_it_may_not_end()
    {
        await using var sessions = await CreateAsync();

        await AssertWaitsAsync(sessions, await sessions.EnterAsync(term: 1, settings: $"Username={sessions.OtherRole}"), term: 2);
    }

    [Theory]
    [InlineData("REVOKE EXECUTE ON FUNCTION pg_terminate_backend FROM public")]
    [InlineData("REVOKE SELECT ON pg_locks FROM public")]
    [InlineData("ALTER FUNCTION hashtextextended RENAME TO missing")]
    [InlineData("ALTER FUNCTION pg_try_advisory_xact_lock_shared(bigint) RENAME TO missing")]
    [InlineData("ALTER TABLE fence RENAME TO terms; CREATE VIEW fence AS TABLE terms; GRANT ALL ON fence TO public")]
    public async Task The_successor_waits_on_a_server_that_lacks_a_function_or_denies_it(string restriction)
    {
        await using var sessions = await CreateAsync();
        await sessions.Database.ExecuteAsync(restriction);

        await AssertWaitsAsync(sessions, await sessions.EnterAsync(term: 1), term: 2);
    }

    /// <summary>Checks that a transaction of this term waits for the holder, and that both commit.</summary>
    private static async Task AssertWaitsAsync(FenceSessions sessions, NpgsqlTransaction holder, long term)
    {
        var next = await sessions.BeginAsync();
        await RunAsync(next, "INSERT INTO line VALUES ('before the fence')");
        var entering = await sessions.QueueAsync(next, term);

        await holder.CommitAsync(Token);

        await entering.SoonAsync();
        await next.CommitAsync(Token);
        Assert.Equal(term, await sessions.Database.ReadNumberAsync($"SELECT term FROM fence WHERE election = '{Election}'"));
        Assert.Equal(1, await sessions.Database.ReadNumberAsync("SELECT count(*) FROM line"));
    }
}
