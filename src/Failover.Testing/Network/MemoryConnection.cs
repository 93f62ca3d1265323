using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Transport;

namespace Failover.Testing;

/// <summary>One end of an in-memory connection. It delivers its own outgoing bytes to the other end.</summary>
internal sealed class MemoryConnection : Connection
{
    /// <summary>The number of bytes in flight above which the sender blocks. Simulates socket buffers.</summary>
    private const int MaxBytesInFlight = 256 * 1024;

    private readonly InMemoryNetwork _network;
    private readonly MemoryHost _host;

    /// <summary>Bytes are delivered under the network's lock, so the reader must continue on the thread pool.</summary>
    private readonly Pipe _incoming = new(new PipeOptions(useSynchronizationContext: false));
    private readonly Channel<Packet> _inFlight = Channel.CreateUnbounded<Packet>(
        new UnboundedChannelOptions { SingleReader = true, AllowSynchronousContinuations = true });
    private readonly SemaphoreSlim _spaceFreed = new(0);
    private MemoryConnection? _other;
    private long _bytesInFlight;
    private volatile bool _closing;
    private volatile bool _aborted;
    private bool _incomingEnded;

    public MemoryConnection(InMemoryNetwork network, MemoryHost host, EndPoint local, EndPoint remote)
        : base(local, remote)
    {
        _network = network;
        _host = host;
        StartReceiving();
    }

    /// <summary>The member that owns this end.</summary>
    public string Member => _host.Member;

    /// <summary>Whether bytes in flight are lost because this end was aborted or its process was killed, even after a close.</summary>
    private bool IsReset => _aborted || _host.IsDead;

    /// <summary>Joins two ends into a connection.</summary>
    public static void Join(MemoryConnection one, MemoryConnection other)
    {
        (one._other, other._other) = (other, one);
        _ = one.DeliverAllAsync();
        _ = other.DeliverAllAsync();
    }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _incoming.Reader.AsStream().ReadAsync(buffer);

    protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        while (Interlocked.Read(ref _bytesInFlight) > MaxBytesInFlight && !_closing)
        {
            await _spaceFreed.WaitAsync(cancellationToken).ConfigureAwait(false);
        }

        ObjectDisposedException.ThrowIf(_closing, this);
        if (!bytes.IsEmpty)
        {
            Interlocked.Add(ref _bytesInFlight, bytes.Length);
            Send(bytes.ToArray());
        }
    }

    protected override void ShutdownOutput()
    {
        Send(ReadOnlyMemory<byte>.Empty);
        _inFlight.Writer.TryComplete();
    }

    /// <summary>Closes the local end. Outgoing bytes in flight are still delivered unless the connection was aborted.</summary>
    protected override void CloseTransport(string? abortReason)
    {
        _aborted = abortReason is not null;
        _closing = true;
        _spaceFreed.Release();
        EndIncoming(error: null);
        _network.Remove(this);
        if (_aborted)
        {
            CompleteOutput();
            _other?._incoming.Writer.CancelPendingFlush();
        }
    }

    private void EndIncoming(Exception? error)
    {
        _incoming.Writer.CancelPendingFlush();
        lock (_network.Lock)
        {
            if (!_incomingEnded)
            {
                _incomingEnded = true;
                _incoming.Writer.Complete(error);
            }
        }
    }

    private void Send(ReadOnlyMemory<byte> bytes) =>
        _inFlight.Writer.TryWrite(new Packet(bytes, _network.Schedule(Member, _other!.Member, bytes.Length)));

    private async Task DeliverAllAsync()
    {
        await foreach (var packet in _inFlight.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            await _network.WaitUntilAsync(packet.DueAt, CancellationToken.None).ConfigureAwait(false);
            await DeliverAsync(packet.Bytes).ConfigureAwait(false);
            Interlocked.Add(ref _bytesInFlight, -packet.Bytes.Length);
            _spaceFreed.Release();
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
                _other.EndIncoming(IsReset ? new SocketException((int)SocketError.ConnectionReset) : null);
            }
            else if (!IsReset && !_other._incomingEnded)
            {
                _other._incoming.Writer.Write(bytes.Span);
                flushed = _other._incoming.Writer.FlushAsync();
            }

            return true;
        }
    }
}
