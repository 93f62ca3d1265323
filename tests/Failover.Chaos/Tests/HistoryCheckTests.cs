using Failover.Chaos.Checks;
using Failover.Chaos.Plans;
using TaskDispatch;
using TaskDispatch.Records;
using static Failover.Chaos.Tests.Lines;

namespace Failover.Chaos.Tests;

/// <summary>Uses handwritten faults and records. <see cref="RecordChecker"/> is tested with the sample.</summary>
public sealed class HistoryCheckTests
{
    [Fact]
    public void A_vacancy_is_measured_from_the_fault_and_attributed_to_it()
    {
        var history = Check([Fault(FaultKind.KillLeader, 150, 900)], Began("a", 10, 1), Act("a", 100, 1), Began("b", 400, 2), Act("b", 500, 2));

        Assert.Empty(history.Violations);
        Assert.Equal([new Vacancy(FaultKind.KillLeader, "b", 2, 250)], history.Vacancies);
        Assert.Empty(history.FalseFailovers);
    }

    [Fact]
    public void A_vacancy_starts_at_the_last_action_if_that_follows_the_fault() =>
        Assert.Equal(99, Assert.Single(Check([Fault(FaultKind.CutLeader, 50, 900)], Act("a", 300, 1), Began("b", 400, 2)).Vacancies).Milliseconds);

    [Fact]
    public void A_failover_without_a_fault_is_a_false_failover() =>
        Assert.Equal(
            new FalseFailover("a", 2, null, 301_000_000, 400_000_000),
            Assert.Single(Check([Fault(FaultKind.KillLeader, 1_000, 1_900)], Act("a", 300, 1), Began("b", 400, 2)).FalseFailovers));

    [Fact]
    public void A_failover_during_a_fault_on_another_member_is_a_false_failover() =>
        Assert.Single(Check([Fault(FaultKind.KillFollower, 50, 900, mayEnd: false)], Act("a", 300, 1), Began("b", 400, 2)).FalseFailovers);

    [Fact]
    public void Replacing_a_victim_of_the_fault_is_not_a_false_failover() =>
        Assert.Empty(Check([Fault(FaultKind.KillFollower, 50, 900, mayEnd: false) with { Victims = ["a"] }], Act("a", 300, 1), Began("b", 400, 2)).FalseFailovers);

    [Fact]
    public void Two_leaders_at_once_are_a_violation() =>
        Assert.StartsWith(
            "Two leaders:",
            Assert.Single(Check([Fault(FaultKind.CutLeader, 50, 900)], Act("a", 300, 1), Act("b", 400, 2), Act("a", 500, 1)).Violations, IsTwoLeaders),
            StringComparison.Ordinal);

    [Fact]
    public void A_stale_write_is_a_violation() =>
        Assert.Contains(
            Check([Fault(FaultKind.LeaderHostRefuses, 50, 900)], Act("a", 300, 1), Act("b", 400, 2), Act("a", 500, 1)).Violations,
            violation => violation.StartsWith("Stale write accepted", StringComparison.Ordinal));

    private static bool IsTwoLeaders(string violation) => violation.StartsWith("Two leaders", StringComparison.Ordinal);

    private static HistoryCheck Check(FaultWindow[] faults, params RecordLine[] lines) =>
        new(RecordChecker.Check(TaskDispatchOptions.Election, lines), faults);

    private static FaultWindow Fault(FaultKind kind, long at, long settled, bool mayEnd = true) =>
        new(kind, at * 1_000_000, at * 1_000_000, settled * 1_000_000, mayEnd);
}
