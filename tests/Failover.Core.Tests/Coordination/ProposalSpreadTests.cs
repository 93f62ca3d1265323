using static Failover.Core.Tests.Support.PolicyScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>The requests that one crash opens propose the standbys evenly.</summary>
public sealed class ProposalSpreadTests
{
    [Fact]
    public void The_proposals_of_one_set_do_not_skew_the_next()
    {
        var log = new StateBuilder();
        foreach (var member in "abc".Select(name => $"{name}"))
        {
            log.Apply(new Command.OpenSession(Session(member)), Register(member, "billing"), Register(member, "orders"));
        }

        foreach (var (index, election) in log.State.Elections.Values.Index())
        {
            log.Lead(index % 2 == 0 ? "a" : "b", election: election.Name);
        }

        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.Coordinator.CommandsPerEntry = 5;
        coordinator.Crash("a");

        Assert.Equal((0, 32), (CountProposals(coordinator, "b"), CountProposals(coordinator, "c")));

        static Command Register(string member, string set) =>
            new Command.RegisterPartitions(Id(member), new(new Registration(set, 0, Approved()), 32));
    }

    [Fact]
    public void The_odd_partitions_of_several_sets_go_to_different_members()
    {
        var coordinator = CrashedWithPartitions(Approved(), 3, "billing", "mail", "orders", "reports");

        Assert.Equal((6, 6), (CountProposals(coordinator, "b"), CountProposals(coordinator, "c")));
    }

    private static int CountProposals(CoordinatorHarness coordinator, string member) =>
        coordinator.Log.State.Elections.Values.Count(election => election.Request?.Candidate == Id(member));
}
