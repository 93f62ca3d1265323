using System.Text.RegularExpressions;
using Failover.Simulation.Engine;
using Failover.Simulation.Runs;

namespace Failover.Simulation.Mutants;

/// <summary>Shows that the simulation finds bugs, without which a passing run would prove nothing.</summary>
public sealed class MutantTests(ITestOutputHelper output)
{
    private const int Seeds = 6_000;

    /// <summary>The short run tries one in this many bugs.</summary>
    private const int OneOf = 4;

    public static TheoryData<string> Bugs => Environment.GetEnvironmentVariable("FAILOVER_MUTANTS") is { Length: > 0 } pattern
        ? [.. Mutations.All.Where(bug => Regex.IsMatch(bug, pattern))]
        : [.. Mutations.All.Where((_, number) => TestRun.Includes(TestLevel.Long) || number % OneOf == 0)];

    [Theory]
    [MemberData(nameof(Bugs))]
    public void A_deliberate_bug_is_found(string bug)
    {
        Mutations.Active = bug;
        try
        {
            foreach (var seed in InOrder(bug))
            {
                if (Run(seed, bug) is { } violation && HoldsWithoutBug(seed, bug))
                {
                    output.WriteLine($"Seed {seed} finds '{bug}': {violation.Message.Split('\n')[0]}");
                    return;
                }
            }
        }
        finally
        {
            Mutations.Active = null;
        }

        Assert.Fail($"{Seeds} seeds did not find this bug: {bug}.");
    }

    [Fact]
    public void Without_a_bug_the_copy_behaves_like_the_core() =>
        Assert.All(Enumerable.Range(1, 50), seed => Assert.Null(Scenario.Of((ulong)seed).Run().Violation));

    [Fact]
    public void Every_bug_still_fits_the_core() => Assert.Empty(Mutations.Stale);

    private static InvariantViolation? Run(ulong seed, string bug) => bug.Split(':')[0] switch
    {
        _ when Mutations.InRecovery.Contains(bug) => RecoveryRun.Run(seed),
        "groups" => GroupRun.Run(seed, new Coverage()),
        "orphans" => OrphanRun.Run(seed),
        "starvation" => StarvationRun.Run(seed, new Coverage()),
        "slow operators" => SlowOperatorRun.Run(seed, new Coverage()),
        "small entries" => Scenario.WithSmallEntries(seed).Run().Violation,
        _ => Scenario.Of(seed).Run().Violation,
    };

    /// <summary>A seed that also fails without the bug is no evidence for it.</summary>
    private static bool HoldsWithoutBug(ulong seed, string bug)
    {
        Mutations.Active = null;
        var holds = Run(seed, bug) is null;
        Mutations.Active = bug;
        return holds;
    }

    /// <summary>
    /// The order only saves time after a change of the core: first the recorded seed, then those of the other bugs, then more scenarios of
    /// the recorded kind, and then all.
    /// </summary>
    private static IEnumerable<ulong> InOrder(string bug)
    {
        var all = Enumerable.Range(1, Seeds).Select(number => (ulong)number);
        return Mutations.Seeds.TryGetValue(bug, out var own)
            ? Mutations.Seeds.Values.Prepend(own).Concat(all.OrderBy(seed => seed % Scenario.Kinds != own % Scenario.Kinds)).Distinct()
            : all;
    }
}
