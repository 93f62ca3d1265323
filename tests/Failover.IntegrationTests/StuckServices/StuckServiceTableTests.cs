using Failover.Administration;

namespace Failover.IntegrationTests.StuckServices;

/// <summary>Every cell of the table "Stuck services" in docs/reference/configuration.md.</summary>
public sealed class StuckServiceTableTests
{
    private static readonly TimeSpan NobodyLeadsFor = TimeSpan.FromSeconds(30);

    public static TheoryData<StopReason> UnplannedStops => [StopReason.Unhealthy, StopReason.FailedSibling];

    public static MatrixTheoryData<StopReason, StuckServiceAction> PlannedStops => new(
        [StopReason.Resignation, StopReason.Handover, StopReason.Balancing, StopReason.LeftKey], Enum.GetValues<StuckServiceAction>());

    [Theory]
    [MemberData(nameof(UnplannedStops))]
    public async Task Report_keeps_the_leadership_and_notifies_until_the_process_ends(StopReason reason)
    {
        await using var cluster = await StuckCluster.StartAsync(reason, StuckServiceAction.Report);
        await WaitUntilShownAsync(cluster, holdsLeadership: true);

        await cluster.SkipAsync(NobodyLeadsFor);

        var alert = await AssertOnlyNotifiedAsync(cluster);
        Assert.Equal(["a"], cluster.Starts);
        await cluster.Members.CrashAsync("a");
        await cluster.WaitForSuccessorAsync();
        Assert.Equal([alert.Id], (await cluster.WaitForAlertAsync(Alert.ServiceStuckResolved)).Ends);
    }

    [Theory]
    [MemberData(nameof(UnplannedStops))]
    public async Task StopHost_notifies_and_stops_the_host_and_terminates_a_process_that_does_not_exit(StopReason reason)
    {
        await using var cluster = await StuckCluster.StartAsync(reason, StuckServiceAction.StopHost);

        await cluster.Stopping.CancelledAsync();
        await Eventually.TrueAsync(() => cluster.Members["b"].Election(StuckCluster.Other).IsLeader);
        var alert = await cluster.WaitForAlertAsync(Alert.ServiceStuck);
        await cluster.Members.StopAsync("a");

        Assert.False(cluster.Terminated.IsCompleted);
        Assert.Equal(["a"], await cluster.Terminated.SoonAsync());
        await cluster.WaitForSuccessorAsync();
        Assert.Equal(VacancyCause.LeaseExpired, cluster.Operations.FindElection(StuckCluster.Key)!.Cause);
        Assert.Single(cluster.Logs.Of(1213));
        Assert.Matches("Relay of .*acme.* unless it is already exiting", alert.Text);
        Assert.Equal([alert.Id], (await cluster.WaitForAlertAsync(Alert.ServiceStuckResolved)).Ends);
    }

    [Theory]
    [InlineData(StopReason.Unhealthy)]
    [InlineData(StopReason.FailedSibling)]
    [InlineData(StopReason.Shutdown)]
    [InlineData(StopReason.LostLease)]
    public async Task TerminateProcess_ends_the_process_before_a_successor_starts(StopReason reason)
    {
        await using var cluster = await StuckCluster.StartAsync(reason, StuckServiceAction.TerminateProcess);

        Assert.Equal(["a"], await cluster.Terminated.SoonAsync());

        cluster.Members.Network.Crash("a");
        await cluster.WaitForSuccessorAsync();
        Assert.Empty(cluster.Alerts);
    }

    [Theory]
    [MemberData(nameof(PlannedStops))]
    public async Task A_planned_stop_waits_for_the_service_and_notifies_after_ten_minutes(StopReason reason, StuckServiceAction action)
    {
        await using var cluster = await StuckCluster.StartAsync(reason, action);
        await WaitUntilShownAsync(cluster, holdsLeadership: true);

        await cluster.SkipAsync(TimeSpan.FromMinutes(8));
        Assert.DoesNotContain(cluster.Operations.Status.StuckServices, stuck => stuck.IsOverdue);
        await cluster.SkipAsync(TimeSpan.FromMinutes(2));

        await AssertOnlyNotifiedAsync(cluster);
        Assert.Equal(["a"], cluster.Starts);
        cluster.MayEnd.SetResult();
        await cluster.WaitForSuccessorAsync();
        await Eventually.TrueAsync(() => cluster.Operations.Status.StuckServices is []);
    }

    [Fact]
    public async Task A_term_that_stopped_its_host_is_no_handover_even_if_the_service_then_ends()
    {
        await using var cluster = await StuckCluster.StartAsync(StopReason.Handover, StuckServiceAction.StopHost);
        await WaitUntilShownAsync(cluster, holdsLeadership: true);

        cluster.FailHealthCheck();
        await cluster.Stopping.CancelledAsync();
        cluster.MayEnd.SetResult();

        await cluster.WaitForSuccessorAsync();
        await Eventually.TrueAsync(() => cluster.Operations.FindElection(StuckCluster.Key) is { Cause: VacancyCause.ServiceFailed });
    }

    [Theory]
    [InlineData(StuckServiceAction.Report)]
    [InlineData(StuckServiceAction.StopHost)]
    public async Task After_a_shutdown_the_successor_starts_when_the_lease_expires(StuckServiceAction action)
    {
        await using var cluster = await StuckCluster.StartAsync(StopReason.Shutdown, action);

        Assert.Single(cluster.Logs.Of(1401));
        await cluster.WaitForSuccessorAsync();

        Assert.Equal(VacancyCause.LeaseExpired, cluster.Operations.FindElection(StuckCluster.Key)!.Cause);
        Assert.False(cluster.Terminated.IsCompleted);
        Assert.Empty(cluster.Alerts);
    }

    [Theory]
    [InlineData(StuckServiceAction.Report)]
    [InlineData(StuckServiceAction.StopHost)]
    public async Task After_a_lost_lease_the_overlap_is_reported_once_the_member_has_reconnected(StuckServiceAction action)
    {
        await using var cluster = await StuckCluster.StartAsync(StopReason.LostLease, action);
        cluster.Members["a"].Election(StuckCluster.Key).Leadership!.Token.Register(cluster.FailHealthCheck);
        await cluster.WaitForSuccessorAsync();

        cluster.Members.Network.Heal();
        await WaitUntilShownAsync(cluster, holdsLeadership: false);
        await cluster.SkipAsync(NobodyLeadsFor);

        Assert.Contains("can overlap its successor", (await AssertOnlyNotifiedAsync(cluster)).Text, StringComparison.Ordinal);
    }

    private static async Task WaitUntilShownAsync(StuckCluster cluster, bool holdsLeadership)
    {
        await Eventually.TrueAsync(() => cluster.Operations.Status.StuckServices is [{ Member: "a", Service: "Relay" } stuck]
            && stuck.HoldsLeadership == holdsLeadership);
        var explanation = await cluster.Operations.ExplainAsync(StuckCluster.Key, TestContext.Current.CancellationToken);
        Assert.StartsWith("A leader service is stuck on a: Relay of", explanation!.Details[0], StringComparison.Ordinal);
        Assert.Equal(holdsLeadership, explanation.Summary.EndsWith("its leader service Relay is stuck.", StringComparison.Ordinal));
    }

    private static async Task<Alert> AssertOnlyNotifiedAsync(StuckCluster cluster)
    {
        var alert = await cluster.WaitForAlertAsync(Alert.ServiceStuck);
        Assert.Matches("Relay of .*acme.* Restart the process of a", alert.Text);
        Assert.False(cluster.Stopping.IsCancellationRequested);
        Assert.False(cluster.Terminated.IsCompleted);
        return alert;
    }
}
