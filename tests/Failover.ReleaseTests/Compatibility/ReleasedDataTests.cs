using System.IO.Compression;
using System.Text.Json;
using Failover.Audit;
using Failover.Operations;
using Failover.Serialization;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.ReleaseTests.Compatibility;

/// <summary>Whole members open the data directories that a release wrote (released.md describes the archives).</summary>
public sealed class ReleasedDataTests
{
    private const string Election = "dispatcher";
    private const int RetainedAuditRecords = 1_000;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("f416d8c", "n1", "n2", "n4")]
    [InlineData("f416d8c-recovered", "n1")]
    [InlineData("cd2497b4", "n1", "n2", "n3")]
    [InlineData("bb6132b2", "n1", "n2", "n3")]
    [InlineData("cbd596e6", "n1", "n2", "n3")]
    [InlineData("ce037104", "n1", "n2", "n3")]
    [InlineData("b1e364c4", "n1", "n2", "n3")]
    [InlineData("a21f9a1b", "n1", "n2", "n3")]
    [InlineData("f673af52", "n1", "n2", "n3")]
    [InlineData("f6bd6701", "n1", "n2", "n3")]
    [InlineData("da3a4b6b", "n1", "n2", "n3")]
    [InlineData("3a987f5c", "n1", "n2", "n3")]
    [InlineData("3a1932f2", "n1", "n2", "n3")]
    [InlineData("0e7d6a77", "n1", "n2", "n3")]
    [InlineData("a803751d", "n1", "n2", "n3")]
    [InlineData("4529711f", "n1", "n2", "n3")]
    [InlineData("4529711f-recovered", "n1")]
    [InlineData("d375e0a0", "n1", "n2", "n3")]
    [InlineData("62d0ecde", "n1", "n2", "n3")]
    [InlineData("97e70513", "n1", "n2", "n3")]
    [InlineData("15d6ecd0", "n1", "n2", "n3")]
    public async Task Members_continue_with_everything_that_a_release_stored(string archive, params string[] voters)
    {
        await using var cluster = CreateCluster(_ => { });
        var stored = await ExtractAsync(cluster, archive);

        await Task.WhenAll(voters.Select(name => cluster.Names.Contains(name) ? cluster.StartAsync(name) : cluster.JoinAsync(name)));

        await cluster.WaitForLeaderAsync(Election, afterTerm: stored.Elections.Single(election => election.Name == Election).Term);
        foreach (var member in cluster.Running)
        {
            var operations = member.Host.Services.GetRequiredService<IFailoverOperations>();
            await cluster.WaitUntilAsync(() => operations.Status.AuditCount > stored.AuditCount, () => $"{member.Name} has not caught up");
            var (status, retained) = (operations.Status, operations.ReadAudit(after: 0, most: RetainedAuditRecords));
            AuditRecord[] records = [.. retained.TakeWhile(record => record.Number <= stored.AuditCount)];

            Assert.Equal(voters, status.Members.Where(voter => !voter.IsJoined).Select(voter => voter.Name));
            Assert.Equal(Drains(stored), Drains(status));
            Assert.Equal(Settings(stored), Settings(status));
            Assert.Equal(Math.Min(retained[^1].Number, RetainedAuditRecords), retained.Count);
            Assert.Equal((stored.AuditCount, stored.AuditHead), (records[^1].Number, records[^1].Hash));
            Assert.Null(AuditChain.FirstBroken(records));
            Assert.Contains(records, record => record is { Actor: "ann", Reason: "round 3, Grüße" });
        }
    }

    [Fact]
    public async Task Partitions_and_the_terms_of_removed_elections_continue_from_data_format_3()
    {
        await using var cluster = CreateCluster(failover => failover.AddElection("reports").AddPartitionedLeaderService<Idle>("shards", 6));
        var stored = await ExtractAsync(cluster, "cd2497b4");

        await cluster.StartAsync();

        Assert.DoesNotContain(stored.Elections, election => election.Name == "reports");
        Assert.Equal(3, (await cluster.WaitForLeaderAsync("reports")).Election("reports").Current.Term);
        var partitions = stored.Elections.Where(election => election.Name.StartsWith("shards.", StringComparison.Ordinal)).ToArray();
        Assert.Equal(6, partitions.Length);
        await cluster.WaitUntilAsync(
            () => partitions.All(before => cluster["n1"].Operations().Status.Elections.Any(
                now => now.Name == before.Name && now.Term > before.Term && now.Leader is { Member: not "n2" })),
            () => "not every partition has a new leader that is not drained");
    }

    [Theory]
    [InlineData("bb6132b2")]
    [InlineData("cbd596e6")]
    [InlineData("ce037104")]
    [InlineData("b1e364c4")]
    [InlineData("a21f9a1b")]
    [InlineData("f673af52")]
    [InlineData("f6bd6701")]
    [InlineData("da3a4b6b")]
    [InlineData("3a987f5c")]
    [InlineData("3a1932f2")]
    [InlineData("0e7d6a77")]
    [InlineData("a803751d")]
    [InlineData("4529711f")]
    [InlineData("d375e0a0")]
    [InlineData("62d0ecde")]
    [InlineData("97e70513")]
    [InlineData("15d6ecd0")]
    public async Task Groups_and_the_terms_of_retired_keys_continue_from_data_format_4(string archive)
    {
        await using var cluster = CreateCluster(failover => failover.AddElectionGroup("tenant"));
        var stored = await ExtractAsync(cluster, archive);
        string[] keys = ["acme", "Acme", "Ann@x.org", new string('k', 200)];

        await cluster.StartAsync();
        await Task.WhenAll(cluster.Running.Select(member => member.Groups.SetAsync("tenant", [.. keys, "gone"], Token)));

        foreach (var name in keys.Select(key => new ElectionKey("tenant", key).Election))
        {
            await cluster.WaitForLeaderAsync(name, afterTerm: stored.Elections.Single(election => election.Name == name).Term);
        }

        Assert.DoesNotContain(stored.Elections, election => election.Name == "tenant~gone");
        var operations = (await cluster.WaitForLeaderAsync("tenant~gone")).Operations();
        Assert.Equal(5, operations.FindElection("tenant~gone")?.History[0].Term);
        Assert.Equal("unpaid", operations.FindElection("tenant~paused")?.Pause?.By.Reason);
    }

    [Fact]
    public async Task An_open_request_and_a_removed_voter_continue_after_a_stored_recovery()
    {
        await using var cluster = CreateCluster(failover => failover.AddElection("reports", election =>
        {
            election.Promotion.Policy = PromotionPolicy.OperatorApprovedName;
            election.Promotion.Approvals = 2;
        }));
        var stored = await ExtractAsync(cluster, "4529711f-recovered");
        var number = stored.Elections.Single(election => election.Name == "reports").Request!.Number;

        await cluster.StartAsync("n1");
        await cluster.WaitForCandidatesAsync("reports");
        Assert.Equal(number, cluster["n1"].Operations().FindElection("reports")?.Request?.Number);

        // The removed voter was the last leader, so its return needs no approval and closes the request.
        await cluster.StartAsync("n3");
        Assert.Equal("n3", (await cluster.WaitForLeaderAsync("reports")).Name);
        Assert.Equal(["n1"], cluster["n3"].Operations().Status.Members.Where(member => !member.IsJoined).Select(member => member.Name));
    }

    [Fact]
    public async Task A_cluster_that_grew_from_a_single_process_gets_its_configured_policy()
    {
        const string Approved = PromotionPolicy.OperatorApprovedName;
        await using var cluster = new TestCluster(
            3,
            failover => failover.AddElection(Election, election => election.Promotion.Policy = Approved),
            options => options.ClusterId = "shop");
        var stored = await ExtractAsync(cluster, "62d0ecde-grown");
        var before = Assert.Single(stored.Elections);
        Assert.Equal((PromotionPolicy.Automatic, "local to run with the same settings"), (before.Policy, before.PolicyWaitsFor));

        await cluster.StartAsync();

        var operations = cluster["n1"].Operations();
        await cluster.WaitUntilAsync(
            () => operations.FindElection(Election) is { Policy.Name: Approved, IsPolicySetByOperator: false, PolicyWaitsFor: null },
            () => $"the policy waits for {operations.FindElection(Election)?.PolicyWaitsFor}");
        var records = operations.ReadAudit(after: 0, most: RetainedAuditRecords);
        Assert.Equal(stored.AuditHead, records.Single(record => record.Number == stored.AuditCount).Hash);
        Assert.Null(AuditChain.FirstBroken(records));
    }

    /// <summary>Returns the status at the time when the archive was written.</summary>
    private static async Task<ClusterStatus> ExtractAsync(TestCluster cluster, string archive)
    {
        // The in-memory network assigns addresses in the order of first use, and the archives record them.
        Array.ForEach(["n1", "n2", "n3", "n4"], name => cluster.Network.AddressOf(name));
        var root = Path.GetDirectoryName(cluster.DataDirectory("n1"))!;
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(AppContext.BaseDirectory, "Fixtures", $"released-{archive}.zip"), root, Token);
        return JsonSerializer.Deserialize(
            await File.ReadAllTextAsync(Path.Combine(root, "status.json"), Token), FailoverJson.Default.ClusterStatus)!;
    }

    /// <summary>The same settings as when the archives were written.</summary>
    private static TestCluster CreateCluster(Action<IFailoverBuilder> configure)
    {
        TestCluster? cluster = null;
        return cluster = new TestCluster(
            3,
            failover => configure(failover.AddElection(Election).AddElection("billing")),
            options => (options.ClusterId, options.DataDirectory) = ("shop", cluster!.DataDirectory(options.Member!)));
    }

    private static IEnumerable<(string, OperatorNote?)> Drains(ClusterStatus status) =>
        status.Members.Where(member => member.Drained is not null).Select(member => (member.Name, member.Drained));

    private static IEnumerable<(string, PromotionPolicy, OperatorNote?)> Settings(ClusterStatus status) =>
        status.Elections.Select(election => (election.Name, election.Policy, election.Pause?.By));

    private sealed class Idle : LeaderService
    {
        protected override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
    }
}
