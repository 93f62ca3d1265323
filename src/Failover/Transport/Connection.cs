using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>
/// A connection between two members: a stream that writes directly to its transport, and reads ahead into <see cref="Input"/>. It supports
/// one reader and one writer, and any thread may close it. Every failure is an <see cref="IOException"/>.
/// </summary>
/// <remarks>
/// A <see cref="NetworkStream"/> notices a close only during a read. Here a read is always pending, so that the close of an idle connection
/// is seen at once, and a socket is released even if its owner is waiting for a stalled disk.
/// </remarks>
internal abstract class Connection(EndPoint? localEndPoint, EndPoint? remoteEndPoint) : Stream
{
    /// <summary>Resumes its reader inline, so that a renewal needs no pool thread (docs/design/architecture.md#threads).</summary>
    private readonly Pipe _received = new(new PipeOptions(readerScheduler: PipeScheduler.Inline, useSynchronizationContext: false));
    private readonly CancellationTokenSource _closed = new();
    private Task _receiving = Task.CompletedTask;
    private volatile string? _closeReason;
    private int _isOutputComplete;

    public EndPoint? LocalEndPoint => localEndPoint;

    public EndPoint? RemoteEndPoint => remoteEndPoint;

    /// <summary>The underlying socket; null in memory.</summary>
    public virtual Socket? Socket => null;

    /// <summary>
    /// The received bytes. After a local close, reading throws <see cref="ClosedLocallyException"/>. The reader continues inline in the
    /// receive loop, which saves a thread switch per message, so it must never block.
    /// </summary>
    public PipeReader Input => _received.Reader;

    /// <summary>Cancelled once nothing more can be received. Callbacks run on the thread pool, never under a caller's lock.</summary>
    public CancellationToken Closed => _closed.Token;

    /// <summary>Whether the socket is read on the thread pool, so that starvation would delay its messages. False in memory.</summary>
    public virtual bool LacksReaderThread => false;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    /// <summary>Whether this side has begun to close. From then on, errors of the transport are not evidence about the peer.</summary>
    protected bool IsClosedLocally => _closeReason is not null;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Input.AsStream().ReadAsync(buffer, cancellationToken);

    /// <summary>Sends on the caller's thread, and waits only while the transport's buffer is full. Closing ends the wait.</summary>
    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        try
        {
            await SendAsync(buffer, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            throw exception is not IOException && _closeReason is { } reason ? new ClosedLocallyException(reason) : Wrap(exception);
        }
    }

    /// <summary>Decides the priority of an accepted connection, once its handshake has shown its purpose.</summary>
    public virtual void SetReaderPriority(ReaderPriority priority)
    {
    }

    /// <summary>Signals the end of the stream to the peer, which can continue to send.</summary>
    public void CompleteOutput()
    {
        if (Interlocked.Exchange(ref _isOutputComplete, 1) == 0)
        {
            ShutdownOutput();
        }
    }

    /// <summary>Resets the connection and discards unsent bytes, so that even a peer that is not reading notices.</summary>
    public void Abort(string reason = "The connection was aborted by this side.")
    {
        if (TryBeginClose(reason))
        {
            CloseTransport(reason);
        }
    }

    /// <summary>Closes gracefully without waiting for the peer, which still receives all completed writes.</summary>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync().ConfigureAwait(false);
        await _receiving.ConfigureAwait(false);
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush()
    {
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (TryBeginClose("The connection was closed by this side."))
        {
            // Without the shutdown, .NET resets a socket that is closed during a pending read.
            CompleteOutput();
            CloseTransport(abortReason: null);
        }

        base.Dispose(disposing);
    }

    /// <summary>Starts the receive loop. A subclass must call this last in its constructor.</summary>
    /// <param name="bufferBytes">The minimum size of a read, large enough for a typical message.</param>
    /// <param name="handshake">Completes before the first read. Its failure ends the connection.</param>
    protected void StartReceiving(int bufferBytes = 2_048, Task? handshake = null) =>
        _receiving = ReceiveAllAsync(bufferBytes, handshake ?? Task.CompletedTask);

    /// <summary>Receives the available bytes. Returns 0 at the end of the stream.</summary>
    protected abstract ValueTask<int> ReceiveAsync(Memory<byte> buffer);

    /// <summary>Sends the entire buffer.</summary>
    protected abstract ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken);

    /// <summary>Implements <see cref="CompleteOutput"/>. Called at most once, and must not throw.</summary>
    protected abstract void ShutdownOutput();

    /// <summary>Ends a pending receive and send, and resets the connection if there is a reason. Called once.</summary>
    protected abstract void CloseTransport(string? abortReason);

    private static IOException Wrap(Exception exception) =>
        exception is IOException { InnerException: null } cause ? cause : new IOException(exception.GetBaseException().Message, exception);

    private bool TryBeginClose(string reason)
    {
        var isFirst = Interlocked.CompareExchange(ref _closeReason, reason, null) is null;
        _received.Writer.CancelPendingFlush();
        return isFirst;
    }

    private async Task ReceiveAllAsync(int bufferBytes, Task handshake)
    {
        var writer = _received.Writer;
        Exception? error = null;
        try
        {
            await handshake.ConfigureAwait(false);
            while (true)
            {
                var count = await ReceiveAsync(writer.GetMemory(bufferBytes)).ConfigureAwait(false);
                if (count == 0)
                {
                    break;
                }

                writer.Advance(count);
                if ((await writer.FlushAsync().ConfigureAwait(false)).IsCanceled)
                {
                    break;
                }
            }
        }
        catch (Exception exception)
        {
            error = Wrap(exception);
        }

        // A local close must never look like the peer's, which is evidence of a crash (rule 6).
        await writer.CompleteAsync(_closeReason is { } reason ? new ClosedLocallyException(reason) : error).ConfigureAwait(false);
        _ = _closed.CancelAsync();
    }
}
