using System.Text;
using Failover.Transport;

namespace Failover.Tests.Transport;

internal static class ChannelExtensions
{
    public static bool TrySend(this IFrameChannel channel, string text) => channel.TrySend(Encoding.UTF8.GetBytes(text));

    /// <summary>Reads until the channel ends.</summary>
    public static async Task<List<string>> ReadToEndAsync(this IFrameChannel channel)
    {
        var frames = new List<string>();
        await foreach (var frame in channel.ReadAllAsync(TestContext.Current.CancellationToken))
        {
            frames.Add(Encoding.UTF8.GetString(frame.Span));
        }

        return frames;
    }

    public static async Task<string> ReadOneAsync(this IFrameChannel channel)
    {
        await foreach (var frame in channel.ReadAllAsync(TestContext.Current.CancellationToken))
        {
            return Encoding.UTF8.GetString(frame.Span);
        }

        throw new InvalidOperationException($"The channel closed: {channel.CloseReason}.");
    }

    /// <summary>Opens a Raft channel and accepts it on the other side.</summary>
    public static async Task<(IFrameChannel Outbound, IFrameChannel Accepted)> OpenRaftAsync(this ClusterPort from, string member, ClusterPort to)
    {
        var outbound = await from.ConnectRaftAsync(member, TestContext.Current.CancellationToken).SoonAsync();
        return (outbound, await to.AcceptedRaft.ReadAsync(TestContext.Current.CancellationToken).SoonAsync());
    }

    /// <summary>Opens a session and accepts it on the other side.</summary>
    public static async Task<(IFrameChannel Outbound, IFrameChannel Accepted)> OpenSessionAsync(
        this ClusterPort from, string member, ClusterPort to)
    {
        var outbound = await from.ConnectSessionAsync(member, TestContext.Current.CancellationToken).SoonAsync();
        return (outbound, await to.AcceptedSessions.ReadAsync(TestContext.Current.CancellationToken).SoonAsync());
    }
}
