namespace Failover.ReleaseTests.Compatibility;

/// <summary>A state with full histories, which takes many frames to transfer, passes between this build and the latest release.</summary>
public sealed class OldStateTests
{
    private static readonly string[] Elections = [.. Enumerable.Range(0, 500).Select(number => $"old-{number}")];

    [CiTheory]
    [ExtraBuilds]
    [InlineData(Releases.Latest)]
    public async Task Members_take_an_old_state_from_the_other_release_and_open_its_directories(string release)
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(release);
        await using var cluster = new MixedCluster();
        OldState.Store(cluster.Root, MixedCluster.InitialVoters.ToDictionary(voter => voter, cluster.AddressOf), Elections);

        await TransferAsync(cluster, sender: released, receiver: UpgradeTests.CurrentBuild);

        // Every voter now opens a directory that the other release wrote.
        await TransferAsync(cluster, sender: UpgradeTests.CurrentBuild, receiver: released);

        UpgradeTests.AssertOneLeader(cluster.HeldTimes);
    }

    private static async Task TransferAsync(MixedCluster cluster, string sender, string receiver)
    {
        var before = VerifySnapshots(cluster);
        cluster.Start("n1", sender);
        cluster.Start("n2", sender);
        cluster.Start("worker", receiver);
        await cluster.SendAsync("worker", "lead orders");

        // Members take a snapshot every 40 entries, so n3 has to install one, and later writes its own.
        await cluster.SendAsync("worker", "load 100");
        cluster.Start("n3", receiver);
        await cluster.SendAsync("n3", "lead orders");
        await cluster.SendAsync("n3", "load 50");

        // Only a graceful stop waits for the snapshot that is being written.
        await cluster.EndAsync("worker", crash: false);
        await Task.WhenAll(MixedCluster.InitialVoters.Select(voter => cluster.EndAsync(voter, crash: false)));
        Assert.All(before.Zip(VerifySnapshots(cluster)), files => Assert.NotEqual(files.First, files.Second));
    }

    private static string[] VerifySnapshots(MixedCluster cluster) =>
        [.. MixedCluster.InitialVoters.Select(voter => OldState.Verify(Path.Combine(cluster.Root, voter), Elections))];
}
