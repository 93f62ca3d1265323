namespace Failover.IntegrationTests.Randomized;

/// <summary>One cluster and one seed: rounds of random faults and operator procedures, each followed by a liveness check.</summary>
internal static class Scenario
{
    private const int Rounds = 2;
    private const int StepsPerRound = 24;

    /// <summary>Five sizes and nine procedures, both taken in turn: 45 consecutive seeds cover every combination.</summary>
    private static readonly int[] InitialVoters = [3, 1, 3, 5, 1];

    public static async Task RunAsync(Journal journal)
    {
        var random = new Random(journal.Seed);
        var initialVoters = InitialVoters[(uint)journal.Seed % InitialVoters.Length];
        journal.Step($"bootstrap with {initialVoters} voters");
        var safety = new SafetyChecker(journal);
        await using var cluster = new RandomCluster(initialVoters, journal, safety);
        var liveness = new LivenessChecker(cluster, safety, journal);
        var faults = new FaultInjector(cluster, random, journal);
        var procedures = new Procedures(cluster, faults, random, journal);
        Func<Task>[] round =
        [
            procedures.GrowAsync, faults.FlapLinksAsync, faults.FlapLinksAsync, () => faults.InjectAsync(StepsPerRound),
            procedures.GrowAsync, faults.FlapLinksAsync, procedures.RunOneAsync,
        ];
        foreach (var phase in Enumerable.Repeat(round, Rounds).SelectMany(phases => phases).Prepend(cluster.StartMissingAsync))
        {
            await phase();
            await faults.HealAsync();
            if (!await liveness.CheckAsync())
            {
                return;
            }
        }
    }
}
