using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Members exchange each other's storage epochs in the handshake.</summary>
public sealed class StorageEpochTests
{
    private static readonly EpochExchange OfA = new(
        new StorageEpoch(7, Guid.NewGuid()), new StorageEpoch(3, Guid.NewGuid()), new StorageEpoch(5, Guid.NewGuid()));
    private static readonly EpochExchange OfB = new(
        new StorageEpoch(4, Guid.NewGuid()), new StorageEpoch(6, Guid.NewGuid()), new StorageEpoch(2, Guid.NewGuid()));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_side_receives_the_epochs_of_the_other()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        cluster.Epochs["a"].Outgoing = OfA;
        cluster.Epochs["b"].Outgoing = OfB;

        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);

        Assert.Equal(("a", OfA), Assert.Single(cluster.Epochs["b"].Received));
        Assert.Equal(("b", OfB), Assert.Single(cluster.Epochs["a"].Received));
    }

    [Fact]
    public async Task A_member_that_a_response_reveals_as_outdated_opens_no_session()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        cluster.Epochs["a"].IsOutdated = true;

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation));

        Assert.Contains("this member's data directory has been rolled back", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_that_a_request_reveals_as_outdated_accepts_no_session_but_responds_to_probes()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        var b = await cluster.StartAsync("b");
        cluster.Epochs["b"].IsOutdated = true;

        await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation));

        Assert.False(b.AcceptedSessions.TryRead(out _));
        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);
    }

    [Fact]
    public async Task No_epochs_are_exchanged_with_an_unknown_peer()
    {
        await using var cluster = new PortCluster();
        using var peer = await RawPeer.ConnectAsync(await cluster.StartAsync("a"));
        cluster.Epochs["a"].Outgoing = OfA;

        await peer.SendAsync(new HandshakeRequest(ProtocolVersions.Current, StreamKind.Probe, "other", new("b", Guid.NewGuid()), "a", Epochs: OfB));

        Assert.Equal(default, (await peer.ReadResponseAsync()).Epochs);
        Assert.Empty(cluster.Epochs["a"].Received);
    }
}
