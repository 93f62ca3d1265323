using System.Diagnostics;
using Failover.Operations;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>
/// The work of a partition set, a group and a custom policy continues during an upgrade and a downgrade, and an open request stays open.
/// </summary>
public sealed class RollingWorkTests
{
    private static readonly OperatorNote Note = new("test", "upgraded", "replaced by the member");
    private static readonly string[] Elections = ["shards.0", "shards.1", "shards.2", "shards.3", "tenant~acme", "reports"];
    private static readonly string[] Workers = ["w1", "w2"];

    // A worker goes first and another last, so that workers and coordinators of different releases meet in both directions.
    private static readonly string[] Members = ["w1", .. MixedCluster.InitialVoters, "w2"];

    [CiFact]
    [ExtraBuilds]
    public async Task Work_continues_and_a_request_stays_open_while_members_are_replaced_one_by_one()
    {
        Requires.Unix("earlier releases, whose lease clock can fail on Windows");
        var released = await ReleasedBuilds.BuildMemberAsync(Releases.Latest);
        using var directory = new TempDirectory();
        var tenants = directory.PathOf("tenants.txt");
        await File.WriteAllTextAsync(tenants, "acme", TestContext.Current.CancellationToken);
        await using var cluster = new MixedCluster();
        foreach (var member in Members)
        {
            Start(member, released);
        }

        await cluster.SendAsync("w1", "lead stock");
        await cluster.ExecuteAsync("w1", new OperatorCommand.ResignLeader("stock", Note));
        var resignedAt = Stopwatch.GetTimestamp();
        foreach (var program in new[] { UpgradeTests.CurrentBuild, released })
        {
            foreach (var member in Members)
            {
                await cluster.EndAsync(member, crash: false);
                Start(member, program);
                await cluster.SendAsync(member, "lead orders");
                await ExpectWorkOnEachWorkerAsync(cluster);
            }
        }

        Assert.DoesNotContain(cluster.HeldTimes, time => time.Election == "stock" && time.Before > resignedAt);
        await cluster.SendAsync("w2", "lead stock");
        await cluster.WaitForWorkAsync(["stock"]);

        var trails = await cluster.ReadAuditAsync();
        var opened = trails["n1"].Last(record => record is { Election: "stock", Verb: "request-opened" });
        Assert.Equal(opened.Request, trails["n1"].Last(record => record is { Election: "stock", Verb: "promoted" }).Request);
        Assert.Single(
            trails["n1"].DistinctBy(record => record.Number),
            record => record is { Election: "stock", Verb: "request-opened" } && record.Term == opened.Term);
        UpgradeTests.AssertOneLeader(cluster.HeldTimes);
        UpgradeTests.AssertSameTrail(trails);

        // Only the workers have the policy, so the coordinator must send its evaluation to one of them.
        void Start(string member, string program) =>
            cluster.Start(member, program, Workers.Contains(member) ? [$"--TenantFile={tenants}", "--Workloads=true"] : []);
    }

    private static async Task ExpectWorkOnEachWorkerAsync(MixedCluster cluster)
    {
        foreach (var worker in Workers)
        {
            await cluster.SendAsync(worker, "lead shards.0");
            await cluster.SendAsync(worker, "lead tenant~acme");
            await cluster.SendAsync(worker, "lead reports");

            // No operator approves the successor, so only the policy can fill this vacancy.
            await cluster.ExecuteAsync(worker, new OperatorCommand.ResignLeader("reports", Note));
            await cluster.WaitForWorkAsync(Elections);
        }
    }
}
