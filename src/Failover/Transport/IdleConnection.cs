using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>
/// Watches another member's process through a connection that carries nothing after the handshake, not even keep-alives (rule 6). A host
/// that later takes over the address never sees a packet to reset, so a closure can only come from the original host.
/// </summary>
internal sealed class IdleConnection(
    ClusterPortOptions options,
    PortConnector connector,
    PeerIdentity process,
    IPEndPoint endPoint,
    Action ended,
    TimeProvider timeProvider,
    ILogger logger)
{
    /// <summary>
    /// TCP may delay the handshake's ACK this long (RFC 1122, 4.2.3.2), and a new owner of the address would reply with a reset.
    /// </summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Avoids connecting to the many processes that are watched only briefly while the log is replayed.</summary>
    private static readonly TimeSpan FirstDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Firewalls drop idle connections after a few minutes, and would then block the notification of the closure.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Holds an idle connection until cancelled, opening each replacement before closing its predecessor. Does not throw.
    /// </summary>
    public async Task HoldAsync(CancellationToken cancellationToken)
    {
        Connection? held = null;
        await WaitAsync(FirstDelay, held, cancellationToken).ConfigureAwait(false);
        while (!cancellationToken.IsCancellationRequested)
        {
            var next = await TryOpenAsync(cancellationToken).ConfigureAwait(false);
            if (next is not null)
            {
                await RetireAsync(held, cancellationToken).ConfigureAwait(false);
                held = next;
                logger.ProcessWatched(process.Member, process.Process);
            }

            await WaitAsync(next is null ? RetryDelay : Lifetime, held, cancellationToken).ConfigureAwait(false);
            if (held?.Closed.IsCancellationRequested == true)
            {
                await ReportEndAsync(held).ConfigureAwait(false);
                await CloseAsync(held).ConfigureAwait(false);
                held = null;
                await WaitAsync(RetryDelay, held, cancellationToken).ConfigureAwait(false);
            }
        }

        await CloseAsync(held).ConfigureAwait(false);
    }

    /// <summary>Returns null if the process does not respond, is not reached directly, or closes the connection immediately.</summary>
    private async Task<Connection?> TryOpenAsync(CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(options.HandshakeTimeout, timeProvider);
        using var stopped = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        Connection? connection = null;
        try
        {
            connection = await connector.OpenAsync(StreamKind.Idle, process.Member, endPoint, stopped.Token).ConfigureAwait(false);
            var response = await connector.HandshakeAsync(connection, StreamKind.Idle, process.Member, stopped.Token, isProbe: true)
                .ConfigureAwait(false);
            if (response.Identity == process && (options.TrustsProxies || Route.IsDirect(connection, response)))
            {
                await WaitAsync(SettlingTime, connection, cancellationToken).ConfigureAwait(false);
                if (!connection.Closed.IsCancellationRequested)
                {
                    return connection;
                }
            }
        }
        catch (Exception exception) when (exception is IOException or SocketException or HandshakeException or OperationCanceledException)
        {
            // Without an idle connection, failure detection falls back to the lease.
        }

        await CloseAsync(connection).ConfigureAwait(false);
        return null;
    }

    /// <summary>Waits until the time elapses, the connection closes or the watch is cancelled.</summary>
    private async Task WaitAsync(TimeSpan time, Connection? connection, CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, connection?.Closed ?? default);
        await Task.Delay(time, timeProvider, over.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Lets the peer close its side first. Closing a socket during a pending read throws, and an idle member should not.</summary>
    private async Task RetireAsync(Connection? connection, CancellationToken cancellationToken)
    {
        if (connection is not null)
        {
            connection.CompleteOutput();
            await WaitAsync(SettlingTime, connection, cancellationToken).ConfigureAwait(false);
            await connection.DisposeAsync().ConfigureAwait(false);
        }
    }

    private async Task ReportEndAsync(Connection connection)
    {
        if (await IsClosedByPeerAsync(connection.Input).ConfigureAwait(false))
        {
            ended(); // Before logging, because failover waits for this call.
            logger.WatchEnded(process.Member, process.Process);
        }
    }

    /// <summary>
    /// Waits for the connection to close. Returns false for a local close or timeout, which proves nothing about the peer.
    /// </summary>
    private static async Task<bool> IsClosedByPeerAsync(PipeReader input)
    {
        try
        {
            return await input.ReadAsync(CancellationToken.None).ConfigureAwait(false) is { IsCompleted: true, Buffer.IsEmpty: true };
        }
        catch (IOException exception)
        {
            return exception.GetBaseException() is SocketException { SocketErrorCode: SocketError.ConnectionReset };
        }
    }

    private static ValueTask CloseAsync(Connection? connection) => connection?.DisposeAsync() ?? default;
}
