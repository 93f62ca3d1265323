namespace Failover.IntegrationTests.RaftModel.Clusters;

/// <summary>Runs one scenario on the model and on real members, and compares the observations.</summary>
internal static class Differential
{
    /// <summary>The model's schedule depends on the seed, but the observations must not.</summary>
    private const int Seeds = 25;

    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromMilliseconds(600);

    /// <summary>For scenarios in which the leader must not change.</summary>
    private static readonly TimeSpan SteadyElectionTimeout = TimeSpan.FromMilliseconds(1_500);

    /// <param name="size">The number of members.</param>
    /// <param name="scenario">Receives a cluster that is not started yet, and records its observations.</param>
    /// <param name="isSteady">Whether the leader must not change.</param>
    public static async Task RunAsync(int size, Func<IRaftCluster, Action<string>, Task> scenario, bool isSteady = false)
    {
        string[]? expected = null;
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            try
            {
                await using var model = new ModelCluster(size, seed);
                var noted = await RunAsync(model, scenario);
                Assert.Equal(expected ??= noted, noted);
            }
            catch (Exception error)
            {
                throw new InvalidOperationException($"In the model, with seed {seed}: {error.Message}", error);
            }
        }

        await using var real = new DotNextCluster(size, isSteady ? SteadyElectionTimeout : ElectionTimeout);
        Assert.Equal(expected, await RunAsync(real, scenario));
    }

    private static async Task<string[]> RunAsync(IRaftCluster cluster, Func<IRaftCluster, Action<string>, Task> scenario)
    {
        var notes = new List<string>();
        await scenario(cluster, notes.Add);
        LogContract.Check(cluster);
        return [.. notes];
    }
}
