using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Transport;
using Microsoft.AspNetCore.Connections;

namespace Failover.Hosting;

/// <summary>An in-memory network for the members of a <see cref="WarmUpCluster"/>. Thread-safe.</summary>
internal sealed class MemoryNetwork : IClusterNetwork
{
    private readonly ConcurrentDictionary<EndPoint, Listener> _listeners = new();

    public bool ListsMayDiffer => false;

    /// <summary>Makes an address refuse connections, as after a crash.</summary>
    public void Refuse(EndPoint endpoint) => _listeners.TryRemove(endpoint, out _);

    public ValueTask<ConnectionContext> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        if (!_listeners.TryGetValue(endpoint, out var listener))
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }

        var (there, back) = (new Pipe(), new Pipe());
        listener.Offer(new Connection(endpoint, there.Reader, back.Writer));
        return ValueTask.FromResult<ConnectionContext>(new Connection(endpoint, back.Reader, there.Writer));
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IConnectionListener>(_listeners[endpoint] = new Listener(this, endpoint));

    private sealed class Listener(MemoryNetwork network, EndPoint endPoint) : IConnectionListener
    {
        private readonly Channel<ConnectionContext> _backlog = Channel.CreateUnbounded<ConnectionContext>();

        public EndPoint EndPoint => endPoint;

        public void Offer(ConnectionContext connection) => _backlog.Writer.TryWrite(connection);

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
            await _backlog.Reader.WaitToReadAsync(cancellationToken).ConfigureAwait(false) && _backlog.Reader.TryRead(out var connection) ? connection : null;

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
        {
            network.Refuse(endPoint);
            _backlog.Writer.TryComplete();
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync() => UnbindAsync(CancellationToken.None);
    }

    /// <summary>One end of a connection. It pumps bytes as a socket connection does, so that the same code is JIT-compiled.</summary>
    private sealed class Connection : PumpedConnection
    {
        private const int MinReceiveBytes = 2_048;

        private readonly PipeReader _incoming;
        private readonly Stream _received;
        private readonly PipeWriter _outgoing;

        public Connection(EndPoint endPoint, PipeReader incoming, PipeWriter outgoing)
            : base(endPoint, endPoint, MinReceiveBytes, TimeProvider.System)
        {
            _incoming = incoming;
            _received = incoming.AsStream();
            _outgoing = outgoing;
            Start();
        }

        protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _received.ReadAsync(buffer);

        protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes) => await _outgoing.WriteAsync(bytes).ConfigureAwait(false);

        protected override ValueTask EndAsync() => _outgoing.CompleteAsync();

        protected override void Reset(ConnectionAbortedException reason)
        {
            _outgoing.Complete(new SocketException((int)SocketError.ConnectionReset));
            _incoming.CancelPendingRead();
        }

        protected override ValueTask CloseAsync()
        {
            _incoming.CancelPendingRead();
            return _outgoing.CompleteAsync();
        }
    }
}
