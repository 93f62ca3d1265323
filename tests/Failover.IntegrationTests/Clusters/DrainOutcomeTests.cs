using static Failover.IntegrationTests.Clusters.MaintainedCluster;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An approved drain of w1 is done only if other members lead the guarded elections that w1 led last.</summary>
public sealed class DrainOutcomeTests
{
    private const string Approve = "'failover approve --member w1'";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(PromotionPolicy.OperatorApprovedName, false)]
    [InlineData(PromotionPolicy.OperatorApprovedName, true)]
    [InlineData(PromotionPolicy.WithinLimitsName, false)]
    [InlineData(CustomPolicy, false)]
    public async Task The_successor_leads_when_the_drain_is_done(string policy, bool automaticHandover)
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.SetPolicyAsync("e0", PolicyOf(policy, automaticHandover));

        var result = await cluster.DrainAsync("alice");

        Assert.Equal(OperatorOutcome.Done, result.Outcome);
        Assert.Matches("^w[23] 1$", cluster.Loads);
    }

    [Fact]
    public async Task The_drain_hands_over_if_the_only_standby_within_the_limits_is_drained()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.SetPolicyAsync("e0", new PromotionPolicy(PromotionPolicy.WithinLimitsName, WithinLabel: "zone"));
        await cluster.ExecuteAsync(new OperatorCommand.DrainMember("w2", Note("bob")));

        var result = await cluster.DrainAsync("alice");

        Assert.Equal(("1 handover completed; w1 is drained", "w3 1"), (result.Message, cluster.Loads));
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 4)]
    public async Task After_an_aborted_handover_each_repetition_fails_until_the_vacancy_is_filled(int singles, int partitions)
    {
        await using var cluster = await StartAsync(singles, partitions: partitions, approvals: 1);
        cluster.HoldServices(_ => true);
        var draining = cluster.DrainAsync("alice");
        await cluster.WaitForHeldAsync(singles + partitions);
        var target = cluster.Operations.Status.Elections[0].HandOver!.Target!;
        await cluster.StopAsync(target);
        cluster.ReleaseServices();
        var command = new OperatorCommand.DrainMember("w1", Note("alice"));

        // The last one is the CLI's retry, which finds the stored result of its key.
        DrainResult[] results = [await draining, await SendAsync(cluster, command), await SendAsync(cluster, command)];

        Assert.All(results, result => Assert.Equal(OperatorOutcome.Conflict, result.Outcome));
        Assert.All(results, result => Assert.Contains(Approve, result.Message, StringComparison.Ordinal));
        foreach (var vacant in cluster.Operations.Status.Elections.Where(election => election.Leader is null))
        {
            var standby = target == "w2" ? "w3" : "w2";
            await cluster.ExecuteAsync(new OperatorCommand.PromoteMember(vacant.Name, vacant.Term, standby, Force: false, Note("bob")));
        }

        Assert.Equal(OperatorOutcome.Done, (await SendAsync(cluster, command)).Outcome);
    }

    [Fact]
    public async Task A_vacancy_that_preceded_the_drain_counts_unless_it_is_paused()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.ExecuteAsync(new OperatorCommand.ResignLeader("e0", Note("bob")));

        Assert.Contains(Approve, (await cluster.DrainAsync("alice")).Message, StringComparison.Ordinal);

        await cluster.ExecuteAsync(new OperatorCommand.PauseElection("e0", null, Note("bob")));
        Assert.Equal((OperatorOutcome.Done, "vacant 1"), ((await cluster.DrainAsync("alice")).Outcome, cluster.Loads));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_vacancy_of_a_stopped_replica_is_reported_instead_of_an_unknown_member(bool dryRun)
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.StopAsync("w1");
        await cluster.WaitForAsync(1, election => election.Request is { Candidate: not null });

        var result = await cluster.DrainAsync("alice", dryRun: dryRun);

        Assert.Equal(OperatorOutcome.Conflict, result.Outcome);
        Assert.Equal($"w1 is not running, which leaves 1 election without a leader: e0. Review and decide with {Approve}", result.Message);
    }

    [Fact]
    public async Task A_vacancy_that_no_running_member_registers_does_not_count()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.StopAsync("w2", "w3", "w1");
        await cluster.StartServerAsync("w1");

        var result = await cluster.DrainAsync("alice");

        Assert.Equal((OperatorOutcome.Done, "w1 is drained", "vacant 1"), (result.Outcome, result.Message, cluster.Loads));
    }

    [CiFact]
    public async Task The_outcome_is_unknown_while_the_work_of_the_drained_member_is_stopping()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        await cluster.SetPolicyAsync("e0", PolicyOf(PromotionPolicy.WithinLimitsName));
        cluster.HoldServices(_ => true);
        var command = new OperatorCommand.DrainMember("w1", Note("alice"));
        await cluster.ExecuteAsync(command);

        var early = await SendAsync(cluster, command);
        cluster.ReleaseServices();
        await cluster.WaitForAsync(1, election => election.Term > 1);

        Assert.Equal((OperatorOutcome.Unknown, OperatorOutcome.Done), (early.Outcome, (await SendAsync(cluster, command)).Outcome));
    }

    [Fact]
    public async Task A_retry_after_the_maintenance_returns_the_stored_result_and_moves_nothing()
    {
        await using var cluster = await StartAsync(singles: 1, approvals: 1);
        var command = new OperatorCommand.DrainMember("w1", Note("alice"));
        await SendAsync(cluster, command);
        await cluster.ExecuteAsync(new OperatorCommand.UndrainMember("w1", Note("alice")));
        await cluster.ExecuteAsync(new OperatorCommand.HandOverLeadership("e0", "w1", Note("alice")));

        var retry = await SendAsync(cluster, command);

        Assert.Equal((OperatorOutcome.Done, "w1 1", false), (retry.Outcome, cluster.Loads, cluster.IsDrained));
    }

    private static Task<DrainResult> SendAsync(MaintainedCluster cluster, OperatorCommand.DrainMember command) =>
        cluster.Operations.DrainAsync(command, approve: true, Token);
}
