using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace Failover.Transport;

/// <summary>A connection backed by two pipes, which a subclass pumps to and from the underlying transport.</summary>
/// <remarks>
/// An abort completes only the pump's ends of the pipes. The application's ends stay usable until it disposes the connection.
/// </remarks>
internal abstract class PipeConnection : ConnectionContext, IDisposable
{
    private readonly CancellationTokenSource _closed = new();
    private int _closedRaised;

    /// <param name="localEndPoint">The local address.</param>
    /// <param name="remoteEndPoint">The peer's address.</param>
    /// <param name="receiving">
    /// Schedules the reader's continuations. Default: inline in the pump, which saves a thread switch per message. The reader must then
    /// never block, and the pump must hold no lock.
    /// </param>
    protected PipeConnection(EndPoint? localEndPoint, EndPoint? remoteEndPoint, PipeScheduler? receiving = null)
    {
        Incoming = new(new PipeOptions(readerScheduler: receiving ?? PipeScheduler.Inline, useSynchronizationContext: false));
        LocalEndPoint = localEndPoint;
        RemoteEndPoint = remoteEndPoint;
        ConnectionClosed = _closed.Token;
        Transport = new DuplexPipe(Incoming.Reader, Outgoing.Writer);
    }

    public override string ConnectionId { get; set; } = Guid.NewGuid().ToString("N");

    public override IFeatureCollection Features { get; } = new FeatureCollection();

    public override IDictionary<object, object?> Items { get; set; } = new Dictionary<object, object?>();

    public override IDuplexPipe Transport { get; set; }

    /// <summary>Bytes received from the transport.</summary>
    protected Pipe Incoming { get; }

    /// <summary>Bytes to send. The pump runs inline in the caller's flush, which saves a thread switch.</summary>
    protected Pipe Outgoing { get; } = new(new PipeOptions(readerScheduler: PipeScheduler.Inline, useSynchronizationContext: false));

    public override void Abort() => Abort(new ConnectionAbortedException("The connection was aborted by this side."));

    /// <summary>Closes immediately, without waiting for pending bytes.</summary>
    public void Dispose() => Abort();

    /// <summary>
    /// Cancels <see cref="BaseConnectionContext.ConnectionClosed"/> on the thread pool, so that no callback runs in a pump or under a lock.
    /// </summary>
    protected void RaiseClosed()
    {
        if (Interlocked.Exchange(ref _closedRaised, 1) == 0)
        {
            ThreadPool.UnsafeQueueUserWorkItem(static closed => closed.Cancel(), _closed, preferLocal: false);
        }
    }
}
