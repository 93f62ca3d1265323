using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

public sealed class EligibilityTests
{
    [Fact]
    public void Every_reason_can_be_described() => Assert.All(
        Enum.GetValues<IneligibilityReason>(),
        reason => Assert.StartsWith("it", new Ineligibility(reason, "ann").Describe(), StringComparison.Ordinal));

    [Fact]
    public void What_only_the_coordinator_knows_counts_for_nobody_else()
    {
        var log = ThreeCandidates();
        var facts = new FakeCandidateTracker();
        facts.Reasons["a"] = IneligibilityReason.NoRecentAcknowledgement;

        Assert.Equal(IneligibilityReason.NoRecentAcknowledgement, Eligibility.Check(log.State, log.Election, "a", facts)?.Reason);
        Assert.Null(Eligibility.Check(log.State, log.Election, "a"));
    }

    [Fact]
    public void What_force_does_not_override_is_said_first()
    {
        var log = ThreeCandidates().Apply(new Command.Drain("a", By("d")), new Command.Depose(Id("a"), null, By("x")));
        Assert.Equal(new Ineligibility(IneligibilityReason.Deposed), Eligibility.Check(log.State, log.Election, "a"));
    }

    [Fact]
    public void Who_has_not_registered_is_no_candidate()
    {
        var log = ThreeCandidates().Apply(new Command.OpenSession(Session("d")));
        Assert.Equal(new Ineligibility(IneligibilityReason.NotACandidate), Eligibility.Check(log.State, log.Election, "d"));
    }
}
