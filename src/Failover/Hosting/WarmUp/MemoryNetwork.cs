using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Transport;

namespace Failover.Hosting;

/// <summary>An in-memory network for the members of a <see cref="WarmUpCluster"/>. Thread-safe.</summary>
internal sealed class MemoryNetwork : IClusterNetwork
{
    private readonly ConcurrentDictionary<EndPoint, Listener> _listeners = new();

    public bool VoterSetsMayDiffer => false;

    /// <summary>Makes an address refuse connections, as after a crash.</summary>
    public void Refuse(EndPoint endpoint) => _listeners.TryRemove(endpoint, out _);

    public ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        if (!_listeners.TryGetValue(endpoint, out var listener))
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }

        var (there, back) = (new Pipe(), new Pipe());
        listener.Offer(new PipeConnection(endpoint, there.Reader, back.Writer));
        return ValueTask.FromResult<Connection>(new PipeConnection(endpoint, back.Reader, there.Writer));
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IConnectionListener>(_listeners[endpoint] = new Listener(this, endpoint));

    private sealed class Listener(MemoryNetwork network, EndPoint endPoint) : IConnectionListener
    {
        private readonly Channel<Connection> _backlog = Channel.CreateUnbounded<Connection>();

        public EndPoint EndPoint => endPoint;

        public void Offer(Connection connection) => _backlog.Writer.TryWrite(connection);

        public async ValueTask<Connection?> AcceptAsync(CancellationToken cancellationToken = default) =>
            await _backlog.Reader.WaitToReadAsync(cancellationToken).ConfigureAwait(false) && _backlog.Reader.TryRead(out var connection)
                ? connection
                : null;

        public ValueTask DisposeAsync()
        {
            network.Refuse(endPoint);
            _backlog.Writer.TryComplete();
            return ValueTask.CompletedTask;
        }
    }

    /// <summary>One end of a connection.</summary>
    private sealed class PipeConnection : Connection
    {
        private readonly PipeReader _incoming;
        private readonly PipeWriter _outgoing;

        public PipeConnection(EndPoint endPoint, PipeReader incoming, PipeWriter outgoing)
            : base(endPoint, endPoint)
        {
            _incoming = incoming;
            _outgoing = outgoing;
            StartReceiving();
        }

        protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _incoming.AsStream().ReadAsync(buffer);

        protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
            await _outgoing.WriteAsync(bytes, cancellationToken).ConfigureAwait(false);

        protected override void ShutdownOutput() => _outgoing.Complete();

        protected override void CloseTransport(string? abortReason)
        {
            _outgoing.Complete(abortReason is null ? null : new SocketException((int)SocketError.ConnectionReset));
            _outgoing.CancelPendingFlush();
            _incoming.CancelPendingRead();
        }
    }
}
