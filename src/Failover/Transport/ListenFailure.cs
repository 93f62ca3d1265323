using System.Net;
using System.Net.Sockets;
using Failover.Configuration;

namespace Failover.Transport;

/// <summary>Explains why a member cannot listen, naming the address, the setting that it comes from and the fix.</summary>
internal sealed class ListenFailure(ClusterPortOptions options, PortConnector connector, TimeProvider timeProvider)
{
    private const string StopIt = "Stop that process, or choose another port";
    private const string DedicatedPort = "Members do not use HTTP and need a dedicated port, so choose another one";

    /// <summary>How long the process that holds the port may take to identify itself.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Returns the same socket error with an actionable message.</summary>
    public async Task<SocketException> ExplainAsync(SocketException error, EndPoint address, CancellationToken cancellationToken)
    {
        var setting = DescribeSetting(address);
        var reason = error.SocketErrorCode switch
        {
            SocketError.AddressAlreadyInUse =>
                $"the port is in use by {await DescribeOwnerAsync(address, cancellationToken).ConfigureAwait(false)}",
            SocketError.AddressNotAvailable =>
                "that is not an address of this machine. If other members reach this one through a published container port or " +
                $"NAT, set Failover:ListenAddress to '*:{PortOf(address)}'; otherwise correct the address",
            SocketError.AccessDenied =>
                "permission to use that port was denied. Choose another port; ports below 1024 often require privileges, " +
                "and Windows reserves some ranges",
            SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain => "the host name could not be resolved",
            _ => error.Message,
        };
        return new SocketException(
            (int)error.SocketErrorCode,
            $"Member '{options.Self}' cannot listen on {EndPointText.Format(address)} ({setting}): {reason}.");
    }

    /// <summary>Names where the address comes from, so that the user changes it in the right place.</summary>
    private string DescribeSetting(EndPoint address)
    {
        if (options.ListenEndPoint is not null)
        {
            return "Failover:ListenAddress";
        }

        if (options.Voters.Value.FindConfiguredAddress(options.Self) is { } configured && configured != EndPointText.Format(address))
        {
            return "recorded in its data directory; 'failover set-address' changes it";
        }

        return $"Failover:Members:{options.Self}";
    }

    private static int PortOf(EndPoint address) => address switch
    {
        IPEndPoint ip => ip.Port,
        DnsEndPoint name => name.Port,
        _ => 0,
    };

    /// <summary>Whether the port is still held by an earlier process of this member, which is being replaced.</summary>
    public async Task<bool> IsPreviousProcessAsync(EndPoint address, CancellationToken cancellationToken) =>
        await ProbeOwnerAsync(address, cancellationToken).ConfigureAwait(false) is { } response
        && response.Identity.Member == options.Self
        && response.Code != ResponseCode.WrongCluster;

    /// <summary>Describes the owner of the port, followed by the fix.</summary>
    private async Task<string> DescribeOwnerAsync(EndPoint address, CancellationToken cancellationToken)
    {
        if (await ProbeOwnerAsync(address, cancellationToken).ConfigureAwait(false) is not { } response)
        {
            return OwnListeners.Include(PortOf(address)) switch
            {
                true => $"this process, probably for its HTTP server. {DedicatedPort}",
                false => $"another process. {StopIt}",
                null => $"another process, or by this application's HTTP server. {DedicatedPort}",
            };
        }

        var application = response.Configuration is { Application.Length: > 0 } reported
            ? $" of the application '{reported.Application}'"
            : "";
        var cluster = response.Code == ResponseCode.WrongCluster ? ", which belongs to another cluster" : "";
        return $"member '{response.Identity.Member}'{application}{cluster}. {StopIt}";
    }

    /// <summary>Probes the process that holds the port. Returns null if it is not a member or does not respond.</summary>
    private async Task<HandshakeResponse?> ProbeOwnerAsync(EndPoint address, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(ProbeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return await connector.ProbeAsync(options.Self, Reachable(address), ended.Token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is IOException or SocketException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Maps a wildcard or host name listening address to a loopback address that can be connected to.</summary>
    private static EndPoint Reachable(EndPoint address) => address switch
    {
        IPEndPoint ip when ip.Address.Equals(IPAddress.Any) => new IPEndPoint(IPAddress.Loopback, ip.Port),
        IPEndPoint ip when ip.Address.Equals(IPAddress.IPv6Any) => new IPEndPoint(IPAddress.IPv6Loopback, ip.Port),
        DnsEndPoint name => new IPEndPoint(IPAddress.Loopback, name.Port),
        _ => address,
    };
}
