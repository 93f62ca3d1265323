using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Members tell each other in the handshake what they remember of each other.</summary>
public sealed class StorageEpochTests
{
    private static readonly EpochExchange OfA = new(
        new StorageEpoch(7, Guid.NewGuid()), new StorageEpoch(3, Guid.NewGuid()), new StorageEpoch(5, Guid.NewGuid()));
    private static readonly EpochExchange OfB = new(
        new StorageEpoch(4, Guid.NewGuid()), new StorageEpoch(6, Guid.NewGuid()), new StorageEpoch(2, Guid.NewGuid()));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_side_hears_what_the_other_says()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        cluster.Epochs["a"].Says = OfA;
        cluster.Epochs["b"].Says = OfB;

        Assert.Equal(ProbeOutcome.Answered, (await a.ProbeAsync("b", Cancellation)).Outcome);

        Assert.Equal(("a", OfA), Assert.Single(cluster.Epochs["b"].Heard));
        Assert.Equal(("b", OfB), Assert.Single(cluster.Epochs["a"].Heard));
    }

    [Fact]
    public async Task Who_finds_itself_outdated_by_an_answer_opens_no_session()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await cluster.StartAsync("b");
        cluster.Epochs["a"].IsOutdated = true;

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation));

        Assert.Contains("this member's data directory has been rolled back", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_finds_itself_outdated_by_a_preamble_takes_no_session_but_answers_probes()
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
    public async Task A_stranger_is_told_nothing_and_not_listened_to()
    {
        await using var cluster = new PortCluster();
        using var peer = await RawPeer.ConnectAsync(await cluster.StartAsync("a"));
        cluster.Epochs["a"].Says = OfA;

        await peer.SendAsync(new HandshakeRequest(ProtocolVersions.Current, StreamKind.Probe, "other", new("b", Guid.NewGuid()), "a", Epochs: OfB));

        Assert.Equal(default, (await peer.ReadResponseAsync()).Epochs);
        Assert.Empty(cluster.Epochs["a"].Heard);
    }
}
