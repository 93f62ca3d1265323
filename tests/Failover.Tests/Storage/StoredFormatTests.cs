using System.IO.Compression;
using System.Text.Json.Nodes;
using Failover.Audit;
using Failover.Elections;

namespace Failover.Tests.Storage;

/// <summary>The data directories that earlier releases wrote can be opened (Fixtures/released.md).</summary>
public sealed class StoredFormatTests
{
    private static readonly string[] Names = ["n1", "n2", "n3"];

    [Theory]
    [InlineData("8f1816d")]
    [InlineData("79e273c")]
    public async Task Current_members_resume_from_the_directories_of_earlier_releases(string commit)
    {
        var root = await ExtractAsync(commit);
        await using var cluster = new RaftTestCluster(root, Names.ToDictionary(name => name, name => (System.Net.EndPoint)new System.Net.DnsEndPoint(name, 7101)));
        var expected = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(root, "expected.json"), TestContext.Current.CancellationToken))!;
        var members = cluster.Names.Select(name => new StateMember(cluster.Network, cluster.SettingsOf(name) with { ClusterId = "shop" })).ToList();
        try
        {
            await Task.WhenAll(members.Select(member => member.Log.StartAsync(TestContext.Current.CancellationToken)));
            foreach (var member in members)
            {
                // The last entries are known to be committed once there is a coordinator.
                await member.Applied.UntilAsync(() => member.State.Audit.Count >= expected["auditCount"]!.GetValue<long>(), $"{member.Name} has all");
                AssertIsWhole(expected, member.State);
            }
        }
        finally
        {
            await Task.WhenAll(members.Select(member => member.Log.DisposeAsync().AsTask()));
        }
    }

    /// <summary>Extracts the data of a release into a new directory, with a folder for each of n1, n2 and n3.</summary>
    internal static async Task<string> ExtractAsync(string commit)
    {
        var root = Directory.CreateTempSubdirectory("failover-format-").FullName;
        await ZipFile.ExtractToDirectoryAsync(
            Path.Combine(AppContext.BaseDirectory, "Fixtures", $"released-{commit}.zip"), root, TestContext.Current.CancellationToken);
        return root;
    }

    private static void AssertIsWhole(JsonNode expected, ClusterState state)
    {
        Assert.Equal(expected["auditCount"]!.GetValue<long>(), state.Audit.Count);
        Assert.Equal(expected["auditHead"]!.GetValue<string>(), state.Audit.Head);
        Assert.Equal(state.Audit.Count, state.Audit.Records.Count);
        Assert.Null(AuditChain.FirstBroken(state.Audit.Records));
        Assert.Equal(
            expected["elections"]!.AsArray().Select(election => $"{election!["name"]} {election["term"]} {election["leader"]}"),
            state.Elections.Values.Select(election => $"{election.Name} {election.Term} {election.Leader}"));
        Assert.Equal("stocktaking", state.Elections["billing"].Pause!.By.Reason);
        Assert.NotNull(state.Members["n3"].Drained);
        Assert.Contains(state.Audit.Records, record => record is { Actor: "ann", Reason: "round 3, Grüße" });
    }
}
