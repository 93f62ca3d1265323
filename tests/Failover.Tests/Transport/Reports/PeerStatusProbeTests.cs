using System.Net;
using System.Net.Sockets;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport.Reports;

/// <summary>The descriptions of probe results for other members.</summary>
public sealed class PeerStatusProbeTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_member_is_reported_with_its_address_and_its_response()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        var c = await cluster.StartAsync("c");
        await c.DisposeAsync();

        var findings = await a.StatusProbe.ProbeAllAsync(Cancellation);

        Assert.Collection(
            findings,
            b =>
            {
                Assert.True(b.Responds);
                Assert.StartsWith($"b at {cluster.Addresses["b"]} (responded in ", b.Description, StringComparison.Ordinal);
            },
            gone => Assert.Equal(
                new PeerFinding("c", false, $"c at {cluster.Addresses["c"]} (connection refused)") { IsRefused = true }, gone));
    }

    [Fact]
    public async Task A_wrong_address_in_either_list_is_reported_with_both_addresses()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        var wrong = new Dictionary<string, EndPoint>(cluster.Addresses) { ["a"] = new DnsEndPoint("old-host.test", 7101) };
        var b = await cluster.StartAsync("b", options => options with { Voters = new(new(wrong)) });
        var right = cluster.Addresses["b"];
        b.Options.Voters.Update(voters => new(voters.Members.SetItem("b", right)));
        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);

        var whoHasIt = Assert.Single(await a.StatusProbe.ProbeAllAsync(Cancellation), finding => finding.Member == "b");
        cluster.Move("b", new IPEndPoint(IPAddress.Loopback, 1));
        var whoIsElsewhere = Assert.Single(await a.StatusProbe.ProbeAllAsync(Cancellation), finding => finding.Member == "b");

        Assert.Contains(
            $"; it expects this member at old-host.test:7101, but this member is configured as {cluster.Addresses["a"]})",
            whoHasIt.Description,
            StringComparison.Ordinal);
        Assert.Contains(
            $"b at 127.0.0.1:1 (connection refused; it has its own address configured as {right}",
            whoIsElsewhere.Description,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_peer_of_another_cluster_is_reported()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b", options => options with { ClusterId = "other" });

        var b = Assert.Single(await a.StatusProbe.ProbeAllAsync(Cancellation), finding => finding.Member == "b");

        Assert.False(b.Responds);
        Assert.Contains("it belongs to a cluster other than 'test'", b.Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_peer_that_accepts_the_connection_and_never_responds_is_reported()
    {
        var clock = new FakeTimeProvider();
        await using var cluster = new PortCluster(timeProvider: clock);
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var a = await cluster.StartAsync("a");
        cluster.Move("b", silent.LocalEndpoint);

        var findings = a.StatusProbe.ProbeAllAsync(Cancellation);

        // The first byte of the handshake shows that the probe knows it is connected.
        using var accepted = await silent.AcceptSocketAsync(Cancellation);
        Assert.Equal(1, await accepted.ReceiveAsync(new byte[1], Cancellation));
        clock.Advance(a.Options.HandshakeTimeout);

        var b = Assert.Single(await findings, finding => finding.Member == "b");
        Assert.False(b.Responds);
        Assert.False(b.IsRefused);
        Assert.Contains("the connection was accepted, but the handshake timed out", b.Description, StringComparison.Ordinal);
    }
}
