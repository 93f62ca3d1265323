using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>Tracks a port's inbound and outbound frame channels. Thread-safe.</summary>
internal sealed class SessionTable(ClusterPortOptions options, TimeProvider timeProvider, ILogger logger)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<IFrameChannel, StreamKind> _open = [];
    private readonly FrameLimits _limits = new(options.MaxFrameBytes, options.MaxQueuedFrames, options.MaxQueuedBytes);
    private bool _closed;

    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _open.Count;
            }
        }
    }

    /// <inheritdoc cref="IRaftPort.LacksReaderThreads" />
    public bool LacksReaderThreads
    {
        get
        {
            lock (_lock)
            {
                return _open.Keys.Any(channel => channel is FrameChannel { CarriesLeases: true, LacksReaderThread: true });
            }
        }
    }

    /// <summary>Creates and tracks a channel over a connection that has completed its handshake.</summary>
    /// <exception cref="IOException">The port is closed. The connection has been closed as well.</exception>
    public async ValueTask<IFrameChannel> CreateAsync(
        Connection connection, PeerIdentity remote, StreamKind kind, bool isAccepted, string? endPoint = null, long voterSetHash = 0)
    {
        var channel = new FrameChannel(connection, remote, _limits, timeProvider, Forget)
        {
            EndPoint = endPoint,
            VoterSetHash = voterSetHash,

            // A coordinator reads the responses to its heartbeats on the Raft channels that it has opened. An accepted one may be silent
            // for seconds, and a read that is pending on the thread pool stays there until a message arrives.
            CarriesLeases = kind == StreamKind.Session || (kind == StreamKind.Raft && !isAccepted),
        };
        await TrackAsync(channel, kind).ConfigureAwait(false);
        return channel;
    }

    /// <exception cref="IOException">The port is closed.</exception>
    public async ValueTask<(IFrameChannel Outbound, IFrameChannel Accepted)> CreateLocalPairAsync()
    {
        var (outbound, accepted) = LocalFrameChannel.CreatePair(options.Identity, _limits, Forget);
        await TrackAsync(outbound, StreamKind.Session).ConfigureAwait(false);
        return (outbound, accepted);
    }

    /// <summary>Drains each channel for at most half a second, closes it, and accepts no new channels.</summary>
    public Task CloseAllAsync()
    {
        IFrameChannel[] open;
        lock (_lock)
        {
            _closed = true;
            open = [.. _open.Keys];
        }

        return Task.WhenAll(open.Select(channel => channel.DisposeAsync().AsTask()));
    }

    private async ValueTask TrackAsync(IFrameChannel channel, StreamKind kind)
    {
        bool tracked;
        lock (_lock)
        {
            tracked = !_closed && _open.TryAdd(channel, kind);
        }

        if (!tracked)
        {
            await channel.DisposeAsync().ConfigureAwait(false);
            throw new IOException("The cluster port is closed.");
        }

        if (kind == StreamKind.Session)
        {
            logger.SessionOpened(channel.Remote.Member, channel.Remote.Process);
        }

        if (channel.CloseReason is not null)
        {
            Forget(channel); // It closed before it was tracked.
        }
    }

    private void Forget(IFrameChannel channel)
    {
        bool isSession;
        lock (_lock)
        {
            isSession = _open.Remove(channel, out var kind) && kind == StreamKind.Session;
        }

        if (isSession)
        {
            logger.SessionClosed(channel.Remote.Member, channel.CloseReason ?? "");
        }
    }
}
