using System.Net;
using Failover.Transport;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Counts a member's connection attempts and its writes to outgoing connections, which carry all its requests.</summary>
internal sealed class TrafficMeter(IClusterNetwork network) : IClusterNetwork
{
    private long _connects;
    private long _writes;

    public long Connects => Interlocked.Read(ref _connects);

    public long Writes => Interlocked.Read(ref _writes);

    public bool VoterSetsMayDiffer => network.VoterSetsMayDiffer;

    public async ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        Interlocked.Increment(ref _connects);
        return new CountingConnection(this, await network.ConnectAsync(endpoint, cancellationToken));
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        network.BindAsync(endpoint, cancellationToken);

    private sealed class CountingConnection : Connection
    {
        private readonly TrafficMeter _meter;
        private readonly Connection _inner;

        public CountingConnection(TrafficMeter meter, Connection inner)
            : base(inner.LocalEndPoint, inner.RemoteEndPoint)
        {
            _meter = meter;
            _inner = inner;
            StartReceiving();
        }

        protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _inner.ReadAsync(buffer);

        protected override ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _meter._writes);
            return _inner.WriteAsync(bytes, cancellationToken);
        }

        protected override void ShutdownOutput() => _inner.CompleteOutput();

        protected override void CloseTransport(string? abortReason)
        {
            if (abortReason is null)
            {
                _inner.Dispose();
            }
            else
            {
                _inner.Abort(abortReason);
            }
        }
    }
}
