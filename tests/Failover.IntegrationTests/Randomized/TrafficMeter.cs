using System.IO.Pipelines;
using System.Net;
using Failover.Transport;
using Microsoft.AspNetCore.Connections;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Counts a member's connection attempts and its writes to outgoing connections, which carry all its requests.</summary>
internal sealed class TrafficMeter(IClusterNetwork network) : IClusterNetwork
{
    private long _connects;
    private long _writes;

    public long Connects => Interlocked.Read(ref _connects);

    public long Writes => Interlocked.Read(ref _writes);

    public bool ListsMayDiffer => network.ListsMayDiffer;

    public async ValueTask<ConnectionContext> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        Interlocked.Increment(ref _connects);
        var connection = await network.ConnectAsync(endpoint, cancellationToken);
        connection.Transport = new DuplexPipe(connection.Transport.Input, new CountingWriter(this, connection.Transport.Output));
        return connection;
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        network.BindAsync(endpoint, cancellationToken);

    private sealed class CountingWriter(TrafficMeter meter, PipeWriter inner) : PipeWriter
    {
        public override bool CanGetUnflushedBytes => inner.CanGetUnflushedBytes;

        public override long UnflushedBytes => inner.UnflushedBytes;

        public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
        {
            Interlocked.Increment(ref meter._writes);
            return inner.FlushAsync(cancellationToken);
        }

        public override void Advance(int bytes) => inner.Advance(bytes);

        public override Memory<byte> GetMemory(int sizeHint = 0) => inner.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => inner.GetSpan(sizeHint);

        public override void CancelPendingFlush() => inner.CancelPendingFlush();

        public override void Complete(Exception? exception = null) => inner.Complete(exception);
    }
}
