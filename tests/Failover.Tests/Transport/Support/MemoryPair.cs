using Failover.Testing;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>An in-memory connection from member a to member b.</summary>
internal sealed record MemoryPair(InMemoryNetwork Network, Connection A, Connection B)
{
    private static readonly FrameLimits Defaults = new(1024 * 1024, 1024, 8 * 1024 * 1024);

    public static async Task<MemoryPair> ConnectAsync(InMemoryNetwork? network = null)
    {
        network ??= new InMemoryNetwork();
        await using var listener = await network.For("b").BindAsync(network.AddressOf("b"), TestContext.Current.CancellationToken);
        var a = await network.For("a").ConnectAsync(network.AddressOf("b"), TestContext.Current.CancellationToken);
        return new MemoryPair(network, a, (await listener.AcceptAsync(TestContext.Current.CancellationToken))!);
    }

    public static FrameChannel Channel(Connection connection, FrameLimits? limits = null, TimeProvider? clock = null) =>
        new(connection, new PeerIdentity("peer", Guid.Empty), limits ?? Defaults, clock ?? new ManualTime(), _ => { });
}
