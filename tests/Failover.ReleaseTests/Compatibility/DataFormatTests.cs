using Failover.Operations;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>How the last release without data format 3 behaves before and after the first removal of an election.</summary>
public sealed class DataFormatTests
{
    private static readonly OperatorCommand Removal =
        new OperatorCommand.RemoveElection("reports", new OperatorNote("test", "renamed", "replaced"));

    [LongFact]
    public async Task A_removal_waits_for_the_upgrade_and_then_excludes_the_earlier_release()
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(Releases.V0_1_f416d8c);
        await using var cluster = new MixedCluster();
        foreach (var voter in MixedCluster.InitialVoters)
        {
            cluster.Start(voter, released);
        }

        cluster.Start("worker", UpgradeTests.CurrentBuild, "--ExtraElection=reports");
        await cluster.SendAsync("worker", "lead reports");
        await cluster.EndAsync("worker", crash: false);

        // The member repeats the command until it succeeds. At first, the coordinator does not know the command either.
        cluster.Start("admin", UpgradeTests.CurrentBuild);
        var removal = cluster.ExecuteAsync("admin", Removal);
        await cluster.WaitForLogAsync("admin", "rejected: n1, n2, n3 run a release that does not support data format 3");
        await UpgradeAsync(cluster, "n1");
        await UpgradeAsync(cluster, "n2");
        await cluster.WaitForLogAsync("admin", "rejected: n3 runs a release that does not support data format 3");
        await cluster.EndAsync("n3", crash: false);
        await removal;

        await cluster.SendAsync("n1", "load 2");
        await cluster.SendAsync("n2", "load 2");
        cluster.Start("n3", released);
        await cluster.WaitForLogAsync("n3", "their releases cannot form one cluster");
        await cluster.WaitForLogAsync("n1", "The cluster uses data format 3, so upgrade the peer");
        await UpgradeAsync(cluster, "n3");

        await cluster.EndAsync("n1", crash: false);
        cluster.Start("n1", released);
        Assert.NotEqual(0, await cluster.WaitForExitAsync("n1"));
        await cluster.WaitForLogAsync("n1", "this version");

        // The failed downgrade has not damaged the directory.
        cluster.Start("n1", UpgradeTests.CurrentBuild);
        await cluster.SendAsync("n1", "lead orders");
    }

    private static async Task UpgradeAsync(MixedCluster cluster, string member)
    {
        await cluster.EndAsync(member, crash: false);
        cluster.Start(member, UpgradeTests.CurrentBuild);
        await cluster.SendAsync(member, "lead orders");
    }
}
