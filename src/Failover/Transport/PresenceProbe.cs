using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>Finds out whether anything accepts connections at the addresses of other members.</summary>
/// <remarks>
/// No handshake is sent. A process that is paused, overloaded or has an incompatible certificate completes none, but it is alive and may
/// lead. Only a connect that is refused or times out for the whole duration counts as absent.
/// </remarks>
internal sealed class PresenceProbe(IClusterNetwork network, TimeProvider timeProvider)
{
    /// <summary>Long enough for two retransmissions of a lost SYN, and for a peer that starts at the same moment.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns the names of the members whose addresses accepted a connection within <see cref="Duration"/>.</summary>
    public async Task<string[]> FindListeningAsync(IEnumerable<KeyValuePair<string, EndPoint>> members, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(Duration, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var listening = await Task.WhenAll(members.Select(
            async member => await IsListeningAsync(member.Value, ended.Token).ConfigureAwait(false) ? member.Key : null))
            .ConfigureAwait(false);
        cancellationToken.ThrowIfCancellationRequested();
        return [.. listening.OfType<string>().Distinct().Order(StringComparer.Ordinal)];
    }

    private async Task<bool> IsListeningAsync(EndPoint address, CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            try
            {
                var connection = await network.ConnectAsync(address, ended).ConfigureAwait(false);
                connection.Abort();
                await connection.DisposeAsync().ConfigureAwait(false);
                return true;
            }
            catch (SocketException error) when (error.SocketErrorCode is SocketError.ConnectionReset or SocketError.ConnectionAborted)
            {
                // Accepted, and closed before the connect returned.
                return true;
            }
            catch (Exception error) when (error is SocketException or OperationCanceledException)
            {
                await Task.Delay(RetryDelay, timeProvider, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        return false;
    }
}
