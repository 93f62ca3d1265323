using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>A connection over a byte transport, such as a socket or a TLS stream. Two loops pump bytes between it and the pipes.</summary>
internal abstract class PumpedConnection : PipeConnection
{
    /// <summary>How long disposal waits for written bytes to be sent. The limit is reached only if the peer stops reading.</summary>
    public static readonly TimeSpan DrainLimit = TimeSpan.FromMilliseconds(500);

    private readonly int _minReceiveBytes;
    private readonly TimeProvider _timeProvider;
    private Task _receiving = Task.CompletedTask;
    private Task _sending = Task.CompletedTask;
    private volatile Exception? _abortReason;
    private int _disposed;

    /// <param name="localEndPoint">The local address.</param>
    /// <param name="remoteEndPoint">The peer's address.</param>
    /// <param name="minReceiveBytes">The minimum receive buffer size, large enough to read a typical message in one call.</param>
    /// <param name="timeProvider">Times the drain on disposal.</param>
    protected PumpedConnection(EndPoint? localEndPoint, EndPoint? remoteEndPoint, int minReceiveBytes, TimeProvider timeProvider)
        : base(localEndPoint, remoteEndPoint)
    {
        _minReceiveBytes = minReceiveBytes;
        _timeProvider = timeProvider;
    }

    /// <summary>Completes when the transport is ready for data, or fails with the error that prevents it.</summary>
    protected virtual Task Opening => Task.CompletedTask;

    public sealed override void Abort(ConnectionAbortedException abortReason)
    {
        if (Interlocked.CompareExchange(ref _abortReason, new ConnectionResetException(abortReason.Message, abortReason), null) is null)
        {
            Reset(abortReason);
            StopPumps();
        }
    }

    public override async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            await Outgoing.Writer.CompleteAsync().ConfigureAwait(false);
            try
            {
                await _sending.WaitAsync(DrainLimit, _timeProvider).ConfigureAwait(false);
                _abortReason ??= new ConnectionResetException("The connection was closed by this side.");
                StopPumps();
            }
            catch (TimeoutException)
            {
                Abort();
            }

            await CloseAsync().ConfigureAwait(false);
        }

        await Task.WhenAll(_receiving, _sending).ConfigureAwait(false);
        await base.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Starts the pumps. A subclass must call this last in its constructor.</summary>
    protected void Start()
    {
        _receiving = ReceiveAllAsync();
        _sending = SendAllAsync();
    }

    /// <summary>Receives the available bytes. Returns 0 at the end of the stream.</summary>
    protected abstract ValueTask<int> ReceiveAsync(Memory<byte> buffer);

    /// <summary>Sends the entire buffer.</summary>
    protected abstract ValueTask SendAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>Signals the end of the stream to the peer.</summary>
    protected abstract ValueTask EndAsync();

    /// <summary>Resets the connection, so that even a peer that is not reading notices.</summary>
    protected abstract void Reset(ConnectionAbortedException reason);

    /// <summary>Closes after everything was sent. Also called after <see cref="Reset"/>.</summary>
    protected abstract ValueTask CloseAsync();

    /// <summary>
    /// Translates a transport exception into the one that the application sees. Every such exception ends the connection, so it must reach
    /// all code that waits for data or for the closure.
    /// </summary>
    protected virtual Exception Explain(Exception exception) =>
        new ConnectionResetException(exception.GetBaseException().Message, exception);

    private void StopPumps()
    {
        Incoming.Writer.CancelPendingFlush();
        Outgoing.Reader.CancelPendingRead();
        RaiseClosed();
    }

    private async Task ReceiveAllAsync()
    {
        Exception? error = null;
        try
        {
            await Opening.ConfigureAwait(false);
            while (true)
            {
                var count = await ReceiveAsync(Incoming.Writer.GetMemory(_minReceiveBytes)).ConfigureAwait(false);
                if (count == 0)
                {
                    break;
                }

                Incoming.Writer.Advance(count);
                var flushed = await Incoming.Writer.FlushAsync().ConfigureAwait(false);
                if (flushed.IsCompleted || flushed.IsCanceled)
                {
                    error = _abortReason;
                    break;
                }
            }
        }
        catch (Exception exception)
        {
            error = _abortReason ?? Explain(exception);
        }

        await Incoming.Writer.CompleteAsync(error).ConfigureAwait(false);
        RaiseClosed();
    }

    private async Task SendAllAsync()
    {
        Exception? error = null;
        try
        {
            await Opening.ConfigureAwait(false);
            while (true)
            {
                var read = await Outgoing.Reader.ReadAsync().ConfigureAwait(false);
                foreach (var segment in read.Buffer)
                {
                    await SendAsync(segment).ConfigureAwait(false);
                }

                Outgoing.Reader.AdvanceTo(read.Buffer.End);
                if (read.IsCompleted || read.IsCanceled)
                {
                    break;
                }
            }

            // Skip the shutdown after a reset: it would only throw, which costs CPU time during a failover.
            error = _abortReason;
            if (error is null)
            {
                await EndAsync().ConfigureAwait(false);
            }
        }
        catch (Exception exception)
        {
            error = _abortReason ?? Explain(exception);
        }

        await Outgoing.Reader.CompleteAsync(error).ConfigureAwait(false);
    }
}
