using System.Net;
using Failover.Configuration;
using Failover.Operations;
using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Membership;

/// <summary>Every member reports two voters that are up but have no link.</summary>
public sealed class VoterLinksTests
{
    private static readonly EndPoint Address = new IPEndPoint(IPAddress.Loopback, 1);

    private readonly VoterConfiguration _voters =
        new(new Dictionary<string, EndPoint> { ["c"] = Address, ["a"] = Address, ["b"] = Address });

    [Fact]
    public async Task A_missing_link_between_two_followers_is_in_every_status_until_it_opens()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElection("orders"), TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.JoinAsync("x");
        await cluster.WaitForCandidatesAsync("orders");
        await WaitForAsync(cluster, down: 0, links: "");
        var coordinator = cluster["n1"].Coordinator;
        string[] followers = [.. cluster.Names.Where(name => name != coordinator && name != "x").Order(StringComparer.Ordinal)];
        var (stale, returning) = (followers[0], followers[1]);

        // A voter that is down lacks no link.
        await cluster.StopAsync(returning);
        await WaitForAsync(cluster, down: 1, links: "");

        cluster.Network.Partition(stale, returning);
        await cluster.StartAsync(returning);
        await WaitForAsync(cluster, down: 0, links: $"{stale}-{returning} {returning}-{stale}");

        cluster.Network.Heal();
        await WaitForAsync(cluster, down: 0, links: "");
    }

    [Fact]
    public void A_report_lasts_until_it_is_withdrawn_or_no_longer_repeated()
    {
        var (sender, receiver) = (new LinkReports { Own = ["c"] }, new LinkReports());
        receiver.Receive("a", sender.Encode(_voters), _voters);
        receiver.Receive("b", sender.Encode(_voters), _voters);
        sender.Own = [];
        receiver.Receive("b", sender.Encode(_voters), _voters);

        for (var check = 0; check <= LinkReports.MaxAge; check++)
        {
            var (voter, missing) = Assert.Single(receiver.Received);
            Assert.Equal(("a", "c"), (voter, Assert.Single(missing)));
            receiver.Age();
        }

        Assert.Empty(receiver.Received);
    }

    private static async Task WaitForAsync(TestCluster cluster, int down, string links)
    {
        foreach (var member in cluster.Running)
        {
            var operations = member.Host.Services.GetRequiredService<IFailoverOperations>();
            await cluster.WaitUntilAsync(
                () => Describe(operations.Status) == (down, links), () => $"{member.Name} reports {Describe(operations.Status)}");
        }
    }

    private static (int? Down, string Links) Describe(ClusterStatus status) => (
        status.Voters?.Down.Count,
        string.Join(' ', status.Members.SelectMany(member => member.MissingLinks.Select(other => $"{member.Name}-{other}"))));
}
