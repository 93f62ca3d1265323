namespace Failover.IntegrationTests.Processes;

/// <summary>
/// Real processes whose thread pools are capped and run no work, not even a timer, for longer than a lease. The starvation matrix covers
/// pools that keep adding threads. Tests at default timings need an idle machine.
/// </summary>
[Collection<MemberProcesses>]
public sealed class StarvationTests
{
    /// <summary>More than the 32 connections that a member reads on dedicated threads.</summary>
    private const int ManyMembers = 36;

    private static readonly TimeSpan Spike = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(20);

    /// <summary>Long enough for a lease to expire even if the coordinator confirms renewals for a while.</summary>
    private static readonly TimeSpan CoordinatorSpike = TimeSpan.FromSeconds(7);

    [CiFact]
    public Task A_spike_in_all_members_ends_no_leadership_with_TLS_and_host_names() =>
        StarveAllAsync(new() { UsesTls = true, Host = "localhost" });

    [LongFact]
    public Task A_spike_in_all_members_ends_no_leadership_with_TLS_and_addresses() => StarveAllAsync(new() { UsesTls = true });

    [CiFact]
    public Task A_spike_in_all_members_ends_no_leadership_with_host_names() => StarveAllAsync(new() { Host = "localhost" });

    [IdleFact]
    public Task A_spike_in_all_members_ends_no_leadership_at_default_timings() => StarveAllAsync(new() { Settings = [] });

    [IdleFact]
    public async Task A_flood_in_all_members_ends_no_leadership_at_default_timings_and_the_longest_supported_round_trip()
    {
        await using var cluster = new StarvingCluster { Settings = [], RoundTrip = TimeSpan.FromMilliseconds(200) };
        await StartWithNonVotingCandidatesAsync(cluster);
        var held = cluster.Held;

        await Task.WhenAll(cluster.Running.Select(process => cluster.SendAsync(process, "flood")));
        await Task.Delay(CoordinatorSpike, TimeProvider.System, TestContext.Current.CancellationToken);
        await cluster.EndFloodAsync(cluster.Running);
        await cluster.UntilStarvationEndsAsync();
        await cluster.SettleAsync();

        cluster.AssertStillHeld(held);
    }

    [Fact]
    public async Task A_leader_that_is_starved_for_longer_than_the_limit_is_replaced()
    {
        await using var cluster = new StarvingCluster
        {
            Settings = [.. StarvingCluster.TolerantSettings, "--Failover:MaxThreadPoolDelay=00:00:04"],
        };
        await StartWithNonVotingCandidatesAsync(cluster);

        await ReplaceStarvedLeaderAsync(cluster);
    }

    [IdleFact]
    public async Task A_non_voting_leader_that_is_starved_for_20_seconds_is_replaced_and_rejoins()
    {
        await using var cluster = new StarvingCluster { Settings = [] };
        await StartWithNonVotingCandidatesAsync(cluster);

        await ReplaceStarvedLeaderAsync(cluster);

        await cluster.UntilStarvationEndsAsync();
        await cluster.SettleAsync();
        cluster.AssertNoOverlap();
    }

    [IdleFact]
    public async Task A_voting_leader_that_is_starved_for_20_seconds_is_replaced_and_rejoins()
    {
        await using var cluster = new StarvingCluster { Settings = [] };
        cluster.StartVoters(areCandidates: true);
        await cluster.SettleAsync();

        await ReplaceStarvedLeaderAsync(cluster);

        await cluster.UntilStarvationEndsAsync();
        await cluster.SettleAsync();
        cluster.AssertNoOverlap();
    }

    [LongFact]
    public async Task A_coordinator_that_is_starved_for_20_seconds_costs_no_healthy_member_its_lease()
    {
        await using var cluster = new StarvingCluster();
        await StartWithNonVotingCandidatesAsync(cluster);

        await StarveCoordinatorAsync(cluster, Outage);
    }

    [LongFact]
    public async Task A_starved_coordinator_costs_no_healthy_member_its_lease_when_a_leader_crashes()
    {
        await using var cluster = new StarvingCluster();
        await StartWithNonVotingCandidatesAsync(cluster);
        var crashed = cluster.SharedLeader!;

        await StarveCoordinatorAsync(cluster, CoordinatorSpike, crashed.Process);

        Assert.True(cluster.SharedLeader!.Term > crashed.Term);
    }

    [LongFact]
    public async Task A_starved_coordinator_with_more_connections_than_threads_costs_no_healthy_member_its_lease()
    {
        // The usual lease is only 0.5 s above the minimum for its election timeouts. On a busy machine, this many members take longer
        // to reconnect, and their start can double those timeouts.
        await using var cluster = new StarvingCluster
        {
            Settings = [.. StarvingCluster.TolerantSettings, "--Failover:LeaseDuration=00:00:10"],
        };
        cluster.StartVoters();
        cluster.Join("many", copies: ManyMembers);
        await cluster.SettleAsync();

        await StarveCoordinatorAsync(cluster, Outage);
    }

    private static async Task StartWithNonVotingCandidatesAsync(StarvingCluster cluster)
    {
        cluster.StartVoters();
        cluster.Join("n1", isCandidate: true);
        cluster.Join("n2", isCandidate: true);
        await cluster.SettleAsync();
    }

    /// <summary>Every voter and a non-voting member lead an election.</summary>
    private static async Task StarveAllAsync(StarvingCluster cluster)
    {
        await using var disposal = cluster;
        cluster.StartVoters();
        cluster.Join("n1");
        await cluster.SettleAsync();
        var held = cluster.Held;

        await cluster.StarveAsync(Spike, cluster.Running);
        await cluster.UntilStarvationEndsAsync();
        await cluster.SettleAsync();

        cluster.AssertStillHeld(held);
    }

    private static async Task ReplaceStarvedLeaderAsync(StarvingCluster cluster)
    {
        var starved = cluster.SharedLeader!;
        var healthy = cluster.Held.Where(each => each.Process != starved.Process).ToArray();

        await cluster.StarveAsync(Outage, starved.Process);
        await cluster.UntilAsync(() => cluster.SharedLeader?.Term > starved.Term);

        Assert.True(cluster.IsStarving(starved.Process), $"The leader was not replaced while it was starved.\n{cluster.Describe()}");
        Assert.NotEqual(starved.Process, cluster.SharedLeader!.Process);
        cluster.AssertStillHeld(healthy);
        cluster.AssertNoOverlap();
    }

    private static async Task StarveCoordinatorAsync(StarvingCluster cluster, TimeSpan length, string? crashing = null)
    {
        var coordinator = cluster.Coordinator;
        var healthy = cluster.Held.Where(each => each.Process != coordinator && each.Process != crashing).ToArray();

        await cluster.StarveAsync(length, coordinator);
        if (crashing is not null)
        {
            await cluster.KillAsync(crashing);
        }

        await cluster.UntilStarvationEndsAsync();
        await cluster.SettleAsync();

        cluster.AssertStillHeld(healthy);
        cluster.AssertNoOverlap();
    }
}
