using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A member that led several elections has crashed, and an operator approves the requests one after another.</summary>
public sealed class ManyRequestsTests
{
    private static readonly string[] Elections = ["e1", "e2", "e3", "e4", "e5", "e6"];

    [Fact]
    public void Requests_that_open_together_are_spread_over_the_candidates()
    {
        var coordinator = Crashed();

        var shares = coordinator.Log.State.Elections.Values
            .CountBy(election => (election.Leader ?? election.Request!.Candidate)!.Value.Member);

        Assert.Equal([3, 4], shares.Select(share => share.Value).Order());
    }

    [Fact]
    public void An_approval_does_not_revise_the_other_requests()
    {
        var coordinator = Crashed();
        var shown = Elections.Select(name => RequestOf(coordinator, name)).OrderBy(request => request.Candidate!.Value.Member).ToArray();

        foreach (var (index, request) in shown.Index())
        {
            var by = Operator("ann", request.Election);
            var result = coordinator.Execute(
                new OperatorCommand.Approve(request.Election, request.Number, request.Revision, null, false, by));
            Assert.Equal(OperatorOutcome.Done, result.Outcome);
            coordinator.Until((index + 1) * 750).ReportProbes("a", Reachability.Refuses);
        }

        Assert.All(shown, request => Assert.Equal(request.Candidate, coordinator.Log.State.Elections[request.Election].Leader));
    }

    private static PromotionRequest RequestOf(CoordinatorHarness coordinator, string election) =>
        coordinator.Log.State.Elections[election].Request!;

    private static CoordinatorHarness Crashed()
    {
        var log = ThreeCandidates().Lead("a");
        foreach (var member in new[] { "a", "b", "c" })
        {
            log.Apply(new Command.Register(Id(member), [.. Elections.Select(name => new Registration(name, 0, Approved()))]));
        }

        Array.ForEach(Elections, name => log.Lead("a", election: name));
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: true);
        coordinator.CommitAll();
        coordinator.ReportProbes("a", Reachability.Refuses);
        return coordinator;
    }
}
