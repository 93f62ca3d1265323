using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace Failover.Transport;

/// <summary>Sends and receives frames over a connection. A single loop writes them, and batches queued frames into one flush.</summary>
internal sealed class FrameChannel : IFrameChannel
{
    /// <summary>The number of buffered bytes that triggers a flush.</summary>
    private const int BatchBytes = 32 * 1024;

    /// <summary>How long disposal waits for queued frames to be sent. The limit is reached only if the peer stops reading.</summary>
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromMilliseconds(500);

    private readonly Connection _connection;
    private readonly FrameLimits _limits;
    private readonly TimeProvider _timeProvider;
    private readonly Action<FrameChannel> _onClosed;
    private readonly FrameQueue _queue;
    private readonly Task _writing;
    private readonly AsyncOnce _disposal;
    private string? _closeReason;
    private int _readers;

    /// <summary>
    /// Takes ownership of a connection that has completed its handshake. <paramref name="onClosed"/> is called once, on any thread, and
    /// must not block or throw.
    /// </summary>
    public FrameChannel(
        Connection connection, PeerIdentity remote, FrameLimits limits, TimeProvider timeProvider, Action<FrameChannel> onClosed)
    {
        _connection = connection;
        _limits = limits;
        _timeProvider = timeProvider;
        _onClosed = onClosed;
        _queue = new FrameQueue(limits);
        Remote = remote;
        _writing = WriteAllAsync();
        _disposal = new AsyncOnce(DrainAndDisposeAsync);
    }

    public PeerIdentity Remote { get; }

    public string? EndPoint { get; init; }

    public long VoterSetHash { get; init; }

    /// <summary>Whether a coordinator must read this channel to confirm renewals.</summary>
    public bool CarriesLeases { get; init; }

    /// <inheritdoc cref="Connection.LacksReaderThread" />
    public bool LacksReaderThread => _connection.LacksReaderThread;

    public string? CloseReason => Volatile.Read(ref _closeReason);

    /// <summary>
    /// Queues a frame without blocking or copying, so the caller must not modify it afterwards. Returns false if the channel is closed. A
    /// full queue closes the channel.
    /// </summary>
    /// <exception cref="ArgumentException">The frame is empty or too long.</exception>
    public bool TrySend(ReadOnlyMemory<byte> frame)
    {
        if (_queue.TryEnqueue(frame))
        {
            return true;
        }

        if (CloseReason is null)
        {
            // Abort only an open channel: a closed one may still be draining its queue.
            Close($"the queue was full: {_limits.MaxQueuedFrames} frames or {_limits.MaxQueuedBytes} bytes");
        }

        return false;
    }

    /// <exception cref="InvalidOperationException">The channel already has a reader.</exception>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (Interlocked.Exchange(ref _readers, 1) != 0)
        {
            throw new InvalidOperationException("A frame channel supports only one reader.");
        }

        try
        {
            while (await ReadAsync(cancellationToken).ConfigureAwait(false) is { } frame)
            {
                yield return frame;
            }
        }
        finally
        {
            Volatile.Write(ref _readers, 0);
        }
    }

    public ValueTask DisposeAsync()
    {
        MarkClosed("closed by this side");
        return new ValueTask(_disposal.StartAsync());
    }

    private async ValueTask<byte[]?> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            var frame = await FrameWire.ReadAsync(_connection.Input, _limits.MaxFrameBytes, cancellationToken)
                .ConfigureAwait(false);
            if (frame is null)
            {
                // No abort: the peer has already closed the connection, and aborting would delay notifying the reader.
                MarkClosed("closed by the peer");
            }

            return frame;
        }
        catch (Exception exception) when (exception is IOException or InvalidDataException)
        {
            Close(exception.Message);
        }

        return null;
    }

    private async Task WriteAllAsync()
    {
        var output = PipeWriter.Create(_connection);
        try
        {
            while (await _queue.WaitAsync(CancellationToken.None).ConfigureAwait(false))
            {
                while (output.UnflushedBytes < BatchBytes && _queue.TryDequeue(out var frame))
                {
                    FrameWire.Write(output, frame.Span);
                }

                await output.FlushAsync().ConfigureAwait(false);
            }
        }
        catch (IOException exception)
        {
            Close(exception.Message);
        }
    }

    /// <summary>Closes without waiting for queued frames.</summary>
    private void Close(string reason)
    {
        MarkClosed(reason);
        _connection.Abort(reason);
    }

    private void MarkClosed(string reason)
    {
        if (Interlocked.CompareExchange(ref _closeReason, reason, null) is null)
        {
            _queue.Complete();
            _onClosed(this);
        }
    }

    private async Task DrainAndDisposeAsync()
    {
        try
        {
            await _writing.WaitAsync(DrainTimeout, _timeProvider).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _connection.Abort("The peer has stopped reading.");
            await _writing.ConfigureAwait(false);
        }

        await _connection.DisposeAsync().ConfigureAwait(false);
    }
}
