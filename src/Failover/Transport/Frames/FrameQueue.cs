using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>
/// A single-reader frame queue, bounded by count and by bytes. Thread-safe. A waiting reader resumes inline in the enqueuing call, so it
/// must never block.
/// </summary>
internal sealed class FrameQueue
{
    private readonly Channel<ReadOnlyMemory<byte>> _frames;
    private readonly FrameLimits _limits;
    private long _bytes;

    public FrameQueue(FrameLimits limits)
    {
        _limits = limits;

        // Synchronous continuations let the caller's thread send a renewal, without the pool (docs/design/architecture.md#threads).
        _frames = Channel.CreateBounded<ReadOnlyMemory<byte>>(
            new BoundedChannelOptions(limits.MaxQueuedFrames) { SingleReader = true, AllowSynchronousContinuations = true });
    }

    /// <summary>Returns false if the queue is full or completed.</summary>
    /// <exception cref="ArgumentException">The frame is empty or too long, which is a bug in the caller.</exception>
    public bool TryEnqueue(ReadOnlyMemory<byte> frame)
    {
        if (frame.Length == 0 || frame.Length > _limits.MaxFrameBytes)
        {
            throw new ArgumentException($"A frame must have 1 to {_limits.MaxFrameBytes} bytes, not {frame.Length}.", nameof(frame));
        }

        if (Interlocked.Add(ref _bytes, frame.Length) <= _limits.MaxQueuedBytes && _frames.Writer.TryWrite(frame))
        {
            return true;
        }

        Interlocked.Add(ref _bytes, -frame.Length);
        return false;
    }

    /// <summary>Stops accepting frames. Queued frames can still be dequeued.</summary>
    public void Complete() => _frames.Writer.TryComplete();

    /// <summary>Waits for a frame; false when the queue is complete and empty.</summary>
    public ValueTask<bool> WaitAsync(CancellationToken cancellationToken) => _frames.Reader.WaitToReadAsync(cancellationToken);

    public bool TryDequeue(out ReadOnlyMemory<byte> frame)
    {
        if (!_frames.Reader.TryRead(out frame))
        {
            return false;
        }

        Interlocked.Add(ref _bytes, -frame.Length);
        return true;
    }
}
