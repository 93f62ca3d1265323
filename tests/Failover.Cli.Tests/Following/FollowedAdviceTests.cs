namespace Failover.Cli.Tests.Following;

/// <summary>Simulated operators run what the real CLI prints, against the real management API and coordinator.</summary>
public sealed class FollowedAdviceTests
{
    private static readonly string[] RequiredMarks =
    [
        .. Enum.GetNames<Layout>(), .. Enum.GetNames<Incident>(), .. Enum.GetNames<RequestTimeoutAction>(),
        PromotionPolicy.AutomaticName, PromotionPolicy.OperatorApprovedName, PromotionPolicy.WithinLimitsName,
        "approvals: 1", "approvals: 2", "quarantine", "configured", "set by an operator", "settings differ",
        Way.Restart, Way.StartReplica, Way.Wait, "approve", "reject", "promote", "resume", "undrain", "policy set", "policy reset",
        "bulk approve", "bulk promote", "bulk resume", "bulk policy set", "bulk policy reset",
        "placeholder", "restored by policy set", "approval of a rejected candidate",
    ];

    [Fact]
    public Task Every_advised_way_ends_the_vacancy_and_keeps_the_policy() => FollowAsync(seeds: 60);

    [LongFact]
    public Task The_same_holds_for_many_more_vacancies() => FollowAsync(seeds: 600);

    private static async Task FollowAsync(int seeds)
    {
        await using var served = new ServedCore();
        await served.StartAsync();
        HashSet<string> marks = [];
        List<string> failures = [];
        for (var seed = 1; seed <= seeds; seed++)
        {
            try
            {
                await FollowEachWayAsync(served, seed, marks);
            }
            catch (AdviceException error)
            {
                failures.Add($"Seed {seed}: {error.Message}");
            }
        }

        if (failures.Count > 0)
        {
            var problems = string.Join('\n', failures.Select(failure => failure.Split('\n')[0]));
            Assert.Fail($"The advice failed for {failures.Count} of {seeds} seeds:\n{problems}\n\n{failures[0]}");
        }

        Assert.Empty(RequiredMarks.Except(marks));
    }

    /// <summary>Generates the same vacancy again for each alternative that any run has met.</summary>
    private static async Task FollowEachWayAsync(ServedCore served, int seed, HashSet<string> marks)
    {
        List<string?> preferences = [null];
        for (var index = 0; index < preferences.Count; index++)
        {
            var vacancy = new GeneratedVacancy(served, seed);
            var operators = new SimulatedOperators(served, vacancy, preferences[index]);
            await operators.EndVacanciesAsync();
            preferences.AddRange([.. operators.Alternatives.Except(preferences)]);
            marks.UnionWith([.. vacancy.Marks, .. operators.Taken]);
        }
    }
}
