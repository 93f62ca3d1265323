using System.Runtime.CompilerServices;

namespace Failover.Transport;

/// <summary>An in-process channel that connects a member to itself without using the network.</summary>
internal sealed class LocalFrameChannel : IFrameChannel
{
    private readonly FrameQueue _incoming;
    private readonly LocalPair _pair;
    private LocalFrameChannel? _other;

    private LocalFrameChannel(PeerIdentity self, FrameLimits limits, LocalPair pair)
    {
        Remote = self;
        _incoming = new FrameQueue(limits);
        _pair = pair;
    }

    public PeerIdentity Remote { get; }

    public string? CloseReason => _pair.CloseReason;

    /// <summary>Creates both ends of a channel. The callback is invoked once, when either end closes.</summary>
    public static (LocalFrameChannel Outbound, LocalFrameChannel Accepted) CreatePair(
        PeerIdentity self, FrameLimits limits, Action<LocalFrameChannel> onClosed)
    {
        var pair = new LocalPair();
        var outbound = new LocalFrameChannel(self, limits, pair);
        var accepted = new LocalFrameChannel(self, limits, pair);
        (outbound._other, accepted._other) = (accepted, outbound);
        pair.OnClosed = () =>
        {
            outbound._incoming.Complete();
            accepted._incoming.Complete();
            onClosed(outbound);
        };
        return (outbound, accepted);
    }

    /// <inheritdoc cref="FrameChannel.TrySend"/>
    public bool TrySend(ReadOnlyMemory<byte> frame)
    {
        if (_other!._incoming.TryEnqueue(frame))
        {
            return true;
        }

        _pair.Close("the queue was full");
        return false;
    }

    public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (await _incoming.WaitAsync(cancellationToken).ConfigureAwait(false))
        {
            while (_incoming.TryDequeue(out var frame))
            {
                yield return frame;
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        _pair.Close("closed by this process");
        return ValueTask.CompletedTask;
    }
}
