using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Transport;
using Microsoft.AspNetCore.Connections;

namespace Failover.Testing;

/// <summary>One end of an in-memory connection. It delivers its own outgoing bytes to the other end.</summary>
internal sealed class MemoryConnection : PipeConnection
{
    /// <summary>The number of bytes in flight above which the sender blocks. Simulates socket buffers.</summary>
    private const int MaxBytesUnderWay = 256 * 1024;

    private readonly InMemoryNetwork _network;
    private readonly MemoryHost _host;
    private readonly Channel<Parcel> _underWay = Channel.CreateUnbounded<Parcel>(
        new UnboundedChannelOptions { SingleReader = true, AllowSynchronousContinuations = true });
    private readonly SemaphoreSlim _room = new(0);
    private MemoryConnection? _other;
    private long _bytesUnderWay;
    private volatile bool _closing;
    private volatile bool _aborted;
    private volatile bool _disposed;
    private bool _incomingEnded;

    /// <remarks>Bytes are delivered under the network's lock, so readers must continue on another thread.</remarks>
    public MemoryConnection(InMemoryNetwork network, MemoryHost host, EndPoint local, EndPoint remote)
        : base(local, remote, PipeScheduler.ThreadPool)
    {
        _network = network;
        _host = host;
    }

    /// <summary>The member that owns this end.</summary>
    public string Member => _host.Member;

    /// <summary>Whether bytes in flight are lost because this end was aborted or its process was killed, even after a close.</summary>
    private bool IsReset => _aborted || _host.IsDead;

    /// <summary>Joins two ends into a connection.</summary>
    public static void Join(MemoryConnection one, MemoryConnection other)
    {
        (one._other, other._other) = (other, one);
        foreach (var end in new[] { one, other })
        {
            _ = end.CollectAsync();
            _ = end.DeliverAllAsync();
        }
    }

    public override void Abort(ConnectionAbortedException abortReason)
    {
        if (_disposed)
        {
            return; // Bytes sent before disposal are still delivered unless the process is killed.
        }

        _aborted = true;
        Close(new ConnectionResetException(abortReason.Message, abortReason));
        Outgoing.Reader.CancelPendingRead();
        _other?.Incoming.Writer.CancelPendingFlush();
    }

    public override async ValueTask DisposeAsync()
    {
        _disposed = true;
        await Outgoing.Writer.CompleteAsync().ConfigureAwait(false);
        Close(new ConnectionResetException("The connection was closed by this side."));
        await base.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Closes the local end. Outgoing bytes in flight are still delivered unless the connection was aborted.</summary>
    private void Close(Exception reason)
    {
        _closing = true;
        _room.Release();
        EndIncoming(reason);
        _network.Remove(this);
    }

    private void EndIncoming(Exception? error)
    {
        Incoming.Writer.CancelPendingFlush();
        lock (_network.Lock)
        {
            if (!_incomingEnded)
            {
                _incomingEnded = true;
                Incoming.Writer.Complete(error);
            }
        }

        RaiseClosed();
    }

    /// <summary>Creates the exception that a real socket throws on a reset.</summary>
    private static ConnectionResetException Reset() =>
        new("The connection was reset by the other side.", new SocketException((int)SocketError.ConnectionReset));

    /// <summary>Reads the outgoing pipe and schedules its bytes for delivery.</summary>
    private async Task CollectAsync()
    {
        while (true)
        {
            var read = await Outgoing.Reader.ReadAsync().ConfigureAwait(false);
            if (!read.Buffer.IsEmpty)
            {
                var bytes = read.Buffer.ToArray();
                Interlocked.Add(ref _bytesUnderWay, bytes.Length);
                Send(bytes);
            }

            Outgoing.Reader.AdvanceTo(read.Buffer.End);
            if (read.IsCompleted || read.IsCanceled)
            {
                break;
            }

            while (Interlocked.Read(ref _bytesUnderWay) > MaxBytesUnderWay && !_closing)
            {
                await _room.WaitAsync().ConfigureAwait(false);
            }
        }

        Send(ReadOnlyMemory<byte>.Empty);
        _underWay.Writer.Complete();
        await Outgoing.Reader.CompleteAsync().ConfigureAwait(false);
    }

    private void Send(ReadOnlyMemory<byte> bytes) =>
        _underWay.Writer.TryWrite(new Parcel(bytes, _network.Schedule(Member, _other!.Member, bytes.Length)));

    private async Task DeliverAllAsync()
    {
        await foreach (var parcel in _underWay.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            await _network.WaitUntilAsync(parcel.DueAt, CancellationToken.None).ConfigureAwait(false);
            await DeliverAsync(parcel.Bytes).ConfigureAwait(false);
            Interlocked.Add(ref _bytesUnderWay, -parcel.Bytes.Length);
            _room.Release();
        }
    }

    private async Task DeliverAsync(ReadOnlyMemory<byte> bytes)
    {
        ValueTask<FlushResult> flushed;
        while (!TryDeliver(bytes, out var changed, out flushed))
        {
            await changed.ConfigureAwait(false);
        }

        // Applies backpressure while the other end is not reading. The result is ignored because the next delivery detects a close.
        await flushed.ConfigureAwait(false);
    }

    /// <summary>Delivers bytes or the end of the stream to the other end, unless a fault blocks them.</summary>
    private bool TryDeliver(ReadOnlyMemory<byte> bytes, out Task changed, out ValueTask<FlushResult> flushed)
    {
        flushed = default;
        lock (_network.Lock)
        {
            changed = _network.WhenChanged();
            if (!_network.CanPass(Member, _other!.Member))
            {
                return false;
            }

            if (bytes.IsEmpty)
            {
                _other.EndIncoming(IsReset ? Reset() : null);
            }
            else if (!IsReset && !_other._incomingEnded)
            {
                _other.Incoming.Writer.Write(bytes.Span);
                flushed = _other.Incoming.Writer.FlushAsync();
            }

            return true;
        }
    }
}
