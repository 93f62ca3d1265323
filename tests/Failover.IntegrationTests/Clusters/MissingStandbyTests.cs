using static Failover.IntegrationTests.Clusters.MaintainedCluster;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An approved drain of w1 finds a missing standby before it drains the member.</summary>
public sealed class MissingStandbyTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(PromotionPolicy.OperatorApprovedName, false)]
    [InlineData(PromotionPolicy.WithinLimitsName, false)]
    [InlineData(PromotionPolicy.WithinLimitsName, true)]
    [InlineData(CustomPolicy, true)]
    public async Task A_guarded_election_needs_a_standby(string policy, bool automaticHandover)
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.SetPolicyAsync("e0", PolicyOf(policy, automaticHandover));
        await cluster.StopAsync("w2", "w3");

        AssertNotDrained(cluster, await cluster.DrainAsync("alice"), "e0");
        Assert.Equal("w1 1", cluster.Loads);
    }

    [Theory]
    [InlineData(PromotionPolicy.AutomaticName, false)]
    [InlineData(PromotionPolicy.OperatorApprovedName, true)]
    public async Task An_unguarded_election_needs_none_and_the_result_names_it(string policy, bool automaticHandover)
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.SetPolicyAsync("e0", PolicyOf(policy, automaticHandover));
        await cluster.StopAsync("w2", "w3");

        var result = await cluster.DrainAsync("alice");

        Assert.Equal((OperatorOutcome.Done, "w1 is drained; it still leads e0"), (result.Outcome, result.Message));
    }

    [Fact]
    public async Task The_commands_for_many_partitions_pause_their_set_and_explain_one()
    {
        await using var cluster = await StartAsync(partitions: 12, approvals: 1);
        await cluster.StopAsync("w2", "w3");

        var result = await cluster.DrainAsync("alice");

        AssertNotDrained(cluster, result, "orders.0, ");
        Assert.Contains("'failover pause orders --member w1 --reason TEXT'", result.Message, StringComparison.Ordinal);
        Assert.Contains("'failover explain orders.0'", result.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("has stopped", result.Message, StringComparison.Ordinal);
    }

    [CiFact]
    public async Task Each_key_of_a_group_needs_a_standby()
    {
        await using var cluster = await StartAsync(keys: 2, approvals: 1);
        await cluster.JoinAsync("lonely", "w1");

        var result = await cluster.DrainAsync("alice");

        AssertNotDrained(cluster, result, "tenant");
        Assert.Contains("lonely", result.Message, StringComparison.Ordinal);
        Assert.Equal("w1 1, w2 1, w3 1", cluster.Loads);
    }

    [CiFact]
    public async Task A_standby_that_has_a_session_but_does_not_respond_is_missing()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1, lease: TimeSpan.FromSeconds(16));
        await cluster.SetPolicyAsync("e0", PolicyOf(PromotionPolicy.WithinLimitsName));
        await cluster.StopAsync("w3");
        cluster.Members.Network.BlackHole("w2");
        await Eventually.TrueAsync("w2 is late", async () =>
            (await cluster.Operations.ExplainAsync("e0", Token))!.Candidates.All(one => one is { Member: "w1" } or { Rank: null }));

        var result = await cluster.DrainAsync("alice");

        cluster.Members.Network.Heal();
        AssertNotDrained(cluster, result, "e0");
    }

    [Fact]
    public async Task The_only_member_that_could_fill_its_vacancy_is_not_drained()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.StopAsync("w2", "w3");
        await cluster.ExecuteAsync(new OperatorCommand.ResignLeader("e0", Note("bob")));

        var result = await cluster.DrainAsync("alice");

        AssertNotDrained(cluster, result, "e0");
        Assert.Contains("e0 has stopped; restart it with 'failover approve --member w1'", result.Message, StringComparison.Ordinal);
    }

    [CiFact]
    public async Task A_deleted_key_whose_work_is_slow_to_stop_needs_none()
    {
        await using var cluster = await StartAsync(keys: 1, approvals: 1);
        cluster.HoldServices(_ => true);
        var deleting = cluster.DeleteAsync("k0");
        await cluster.WaitForHeldAsync(1);
        await cluster.WaitForAsync(1, election => election.Candidates.Count == 0);

        var early = await cluster.DrainAsync("alice");
        cluster.ReleaseServices();
        await deleting;

        Assert.Equal((OperatorOutcome.Unknown, OperatorOutcome.Done), (early.Outcome, (await cluster.DrainAsync("alice")).Outcome));
    }

    [Fact]
    public async Task A_dry_run_and_an_approval_that_is_not_the_last_only_warn()
    {
        await using var cluster = await StartAsync(singles: 1);
        await cluster.JoinAsync("lonely", "w1");

        DrainResult[] results = [await cluster.DrainAsync("alice", dryRun: true), await cluster.DrainAsync("alice")];

        Assert.All(results, result =>
        {
            Assert.Equal((OperatorOutcome.Done, true), (result.Outcome, result.Handovers!.IsAwaitingApproval));
            Assert.Contains("the drain fails while no other member can take over tenant", result.Message, StringComparison.Ordinal);
        });
        Assert.Equal(("w1 2", false), (cluster.Loads, cluster.IsDrained));
    }

    [Fact]
    public async Task An_election_with_one_candidate_is_paused_for_the_maintenance_and_then_resumed_and_approved()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.StopAsync("w2", "w3");
        Assert.Contains(
            "If w1 is the only candidate on purpose, run 'failover pause e0 --member w1 --reason TEXT' first",
            (await cluster.DrainAsync("alice")).Message,
            StringComparison.Ordinal);

        await cluster.ExecuteAsync(new OperatorCommand.PauseElection("e0", null, Note("alice")));
        var result = await cluster.DrainAsync("alice");
        await cluster.StopAsync("w1");
        await cluster.RejoinAsync("w1");
        await cluster.ExecuteAsync(new OperatorCommand.UndrainMember("w1", Note("alice")));
        await cluster.ExecuteAsync(new OperatorCommand.ResumeElection("e0", Note("alice")));
        await cluster.WaitForAsync(1, election => election.Request is { Candidate.Member: "w1" });
        var request = cluster.Operations.FindElection("e0")!.Request!;
        await cluster.ExecuteAsync(new OperatorCommand.Approve("e0", request.Number, request.Revision, null, false, Note("alice")));

        Assert.Equal(OperatorOutcome.Done, result.Outcome);
        Assert.Equal("w1 is drained; it still leads e0, where a successor may need approval later", result.Message);
        await cluster.WaitForAsync(1, election => election is { Leader.Member: "w1", Term: > 1 });
    }

    private static void AssertNotDrained(MaintainedCluster cluster, DrainResult result, string election)
    {
        Assert.StartsWith($"w1 is not drained, because no other member can take over {election}", result.Message, StringComparison.Ordinal);
        Assert.Equal((OperatorOutcome.Conflict, false), (result.Outcome, cluster.IsDrained));
    }
}
