using Failover.Chaos.Checks;
using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using static Failover.Chaos.Tests.Lines;

namespace Failover.Chaos.Tests;

public sealed class FaultOutcomeTests
{
    /// <summary>Begins at 150 ms, and is settled at 900 ms.</summary>
    private static readonly FaultWindow Kill = new(FaultKind.KillLeader, 150_000_000, 500_000_000, 900_000_000, MayEndLeadership: true);

    [Fact]
    public void The_outcome_names_the_successor_its_term_and_the_time_without_a_leader() => Assert.Equal(
        "c leads in term 3, after 40 ms without a leader",
        FaultOutcome.Describe(Kill, [Began("a", 10, 1), Began("b", 100, 2), Began("c", 190, 3)]));

    [Fact]
    public void An_earlier_failover_is_not_attributed_to_the_fault() =>
        Assert.Equal("no new leader", FaultOutcome.Describe(Kill, [Began("a", 10, 1), Began("b", 100, 2), Act("b", 800, 2)]));

    [Fact]
    public void After_several_failovers_the_outcome_also_names_the_last_leader() => Assert.Equal(
        "b leads in term 2, after 50 ms without a leader; finally c in term 3",
        FaultOutcome.Describe(Kill, [Began("a", 10, 1), Began("b", 200, 2), Began("c", 600, 3)]));
}
