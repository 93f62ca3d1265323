using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>
/// A connection over something that gives and takes bytes: a socket, or an encrypted stream. Two loops carry them to and from the pipes.
/// </summary>
internal abstract class PumpedConnection : PipeConnection
{
    /// <summary>How long a disposal waits for bytes already written; longer only if the peer reads nothing.</summary>
    public static readonly TimeSpan DrainLimit = TimeSpan.FromMilliseconds(500);

    private readonly int _minReceiveBytes;
    private readonly TimeProvider _timeProvider;
    private Task _receiving = Task.CompletedTask;
    private Task _sending = Task.CompletedTask;
    private volatile Exception? _abortReason;
    private int _disposed;

    /// <param name="localEndPoint">This side's address.</param>
    /// <param name="remoteEndPoint">The other side's address.</param>
    /// <param name="minReceiveBytes">Room for what usually arrives at once, so that it takes one call.</param>
    /// <param name="timeProvider">Bounds the draining at disposal.</param>
    protected PumpedConnection(EndPoint? localEndPoint, EndPoint? remoteEndPoint, int minReceiveBytes, TimeProvider timeProvider)
        : base(localEndPoint, remoteEndPoint)
    {
        _minReceiveBytes = minReceiveBytes;
        _timeProvider = timeProvider;
    }

    /// <summary>Completes when bytes can pass; fails, as they would, if they never can.</summary>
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
            await Outgoing.Writer.CompleteAsync();
            try
            {
                await _sending.WaitAsync(DrainLimit, _timeProvider);
                _abortReason ??= new ConnectionResetException("The connection was closed by this side.");
                StopPumps();
            }
            catch (TimeoutException)
            {
                Abort();
            }

            await CloseAsync();
        }

        await Task.WhenAll(_receiving, _sending);
        await base.DisposeAsync();
    }

    /// <summary>Starts the loops: the last thing that a constructor does.</summary>
    protected void Start()
    {
        _receiving = ReceiveAllAsync();
        _sending = SendAllAsync();
    }

    /// <summary>Receives what there is; 0 at the end.</summary>
    protected abstract ValueTask<int> ReceiveAsync(Memory<byte> buffer);

    /// <summary>Sends all of it.</summary>
    protected abstract ValueTask SendAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>Tells the peer that no more bytes follow.</summary>
    protected abstract ValueTask EndAsync();

    /// <summary>Closes at once, so that a peer that does not read learns of it, too.</summary>
    protected abstract void Reset(ConnectionAbortedException reason);

    /// <summary>Closes after everything was sent. Also called after <see cref="Reset"/>.</summary>
    protected abstract ValueTask CloseAsync();

    /// <summary>
    /// What the user of the connection gets instead of an exception of the medium. Whichever that is, the connection has ended: who waits for
    /// bytes, or for the end, must hear of it.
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
            await Opening;
            while (true)
            {
                var count = await ReceiveAsync(Incoming.Writer.GetMemory(_minReceiveBytes));
                if (count == 0)
                {
                    break;
                }

                Incoming.Writer.Advance(count);
                var flushed = await Incoming.Writer.FlushAsync();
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

        await Incoming.Writer.CompleteAsync(error);
        RaiseClosed();
    }

    private async Task SendAllAsync()
    {
        Exception? error = null;
        try
        {
            await Opening;
            while (true)
            {
                var read = await Outgoing.Reader.ReadAsync();
                foreach (var segment in read.Buffer)
                {
                    await SendAsync(segment);
                }

                Outgoing.Reader.AdvanceTo(read.Buffer.End);
                if (read.IsCompleted || read.IsCanceled)
                {
                    break;
                }
            }

            // After a reset nobody is left to tell, and the attempt would throw while a failover needs the processor.
            error = _abortReason;
            if (error is null)
            {
                await EndAsync();
            }
        }
        catch (Exception exception)
        {
            error = _abortReason ?? Explain(exception);
        }

        await Outgoing.Reader.CompleteAsync(error);
    }
}
