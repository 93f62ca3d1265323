using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A member joins, leads and leaves an election before the coordinator has applied the entry that creates it.</summary>
public sealed class EarlyReleaseTests
{
    private const string Acme = "tenant~acme";

    private readonly CoordinatorHarness _coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("a"));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_release_is_recorded_and_the_election_disappears(bool timesOut)
    {
        _coordinator.Log.Apply(new Command.RaiseFormat(DataFormat.WithGroups));
        ApplyLog();
        foreach (var member in _coordinator.Log.State.Members.Keys)
        {
            _coordinator.Receive(member, new SessionMessage.Registrations([]) { IsLast = true });
        }

        _coordinator.Receive("b", new SessionMessage.Registrations([new Registration(Acme, 0, PromotionPolicy.Automatic)]));
        var propose = _coordinator.Take<CoordinatorOutput.Propose>()!;
        _coordinator.Log.Apply([.. propose.Commands]);
        Assert.Equal(Id("b"), _coordinator.Log.State.Elections[Acme].Leader);
        if (timesOut)
        {
            _coordinator.Coordinator.Proposed(propose.Proposal, applied: false, _coordinator.Now);
        }

        _coordinator.Receive("b", new SessionMessage.Leave([Acme]));
        _coordinator.Receive("b", new SessionMessage.Released(Acme, 1, VacancyCause.HandedOver, null, 0));
        ApplyLog();
        _coordinator.Coordinator.Proposed(propose.Proposal, applied: true, _coordinator.Now);
        _coordinator.Until(1_000);

        Assert.False(_coordinator.Log.State.Elections.ContainsKey(Acme));
    }

    private void ApplyLog() => _coordinator.Coordinator.Applied(_coordinator.Log.State, _coordinator.Log.Events, _coordinator.Now);
}
