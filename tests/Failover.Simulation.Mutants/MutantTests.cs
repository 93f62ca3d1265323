using Failover.Simulation.Runs;

namespace Failover.Simulation.Mutants;

/// <summary>A simulation that holds proves something only if it finds bugs: here are some, and it finds them.</summary>
public sealed class MutantTests(ITestOutputHelper output)
{
    private const int Seeds = 6_000;

    /// <summary>In the short run, of so many bugs one is tried.</summary>
    private const int OneOf = 4;

    public static TheoryData<string> Bugs =>
        [.. Mutations.All.Where((_, number) => OptIn.IsSet(OptIn.MoreCases) || number % OneOf == 0)];

    [Theory]
    [MemberData(nameof(Bugs))]
    public void A_deliberate_bug_is_found(string bug)
    {
        Mutations.Active = bug;
        try
        {
            foreach (var seed in InOrder(bug))
            {
                if (Scenario.Of(seed).Run().Violation is { } violation && HoldsWithoutBug(seed, bug))
                {
                    output.WriteLine($"Seed {seed}: {violation.Message.Split('\n')[0]}");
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

    /// <summary>A seed that finds something in the core itself says nothing about the bug.</summary>
    private static bool HoldsWithoutBug(ulong seed, string bug)
    {
        Mutations.Active = null;
        var holds = Scenario.Of(seed).Run().Violation is null;
        Mutations.Active = bug;
        return holds;
    }

    /// <summary>First the seed that found this bug, and then those of the others: that only saves time, and the core may have changed since then.</summary>
    private static IEnumerable<ulong> InOrder(string bug)
    {
        IEnumerable<ulong> own = Mutations.Seeds.TryGetValue(bug, out var seed) ? [seed] : [];
        return own.Concat(Mutations.Seeds.Values).Concat(Enumerable.Range(1, Seeds).Select(number => (ulong)number)).Distinct();
    }
}
