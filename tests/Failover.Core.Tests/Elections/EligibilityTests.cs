using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

public sealed class EligibilityTests
{
    [Fact]
    public void Every_reason_can_be_described() => Assert.All(
        Enum.GetValues<IneligibilityReason>(),
        reason => Assert.StartsWith("it", new Ineligibility(reason, "ann").Describe(), StringComparison.Ordinal));

    [Fact]
    public void Facts_local_to_the_coordinator_apply_only_there()
    {
        var log = ThreeCandidates();
        var facts = new FakeCandidateTracker();
        facts.Reasons["a"] = IneligibilityReason.NoRecentAcknowledgement;

        Assert.Equal(IneligibilityReason.NoRecentAcknowledgement, Eligibility.Check(log.State, log.Election, "a", facts)?.Reason);
        Assert.Null(Eligibility.Check(log.State, log.Election, "a"));
    }

    [Fact]
    public void Reasons_that_force_cannot_override_are_reported_first()
    {
        var log = ThreeCandidates().Apply(new Command.Drain("a", By("d")), new Command.Depose(Id("a"), null, By("x")));
        Assert.Equal(new Ineligibility(IneligibilityReason.Deposed), Eligibility.Check(log.State, log.Election, "a"));
    }

    [Fact]
    public void An_unregistered_member_is_not_a_candidate()
    {
        var log = ThreeCandidates().Apply(new Command.OpenSession(Session("d")));
        Assert.Equal(new Ineligibility(IneligibilityReason.NotACandidate), Eligibility.Check(log.State, log.Election, "d"));
    }
}
