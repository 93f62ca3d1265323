using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>TCP. Takes <see cref="IPEndPoint"/> and <see cref="DnsEndPoint"/>; safe to use from any thread.</summary>
/// <param name="timeProvider">Bounds the draining of connections.</param>
/// <param name="lookUp">Finds the addresses of a host name; by default the system does.</param>
internal sealed class TcpClusterNetwork(TimeProvider timeProvider, Func<DnsEndPoint, Task<IPAddress[]>>? lookUp = null) : IClusterNetwork
{
    /// <summary>Room for a burst: a connection that finds none is tried again by its system after a second only.</summary>
    private const int Backlog = 4_096;

    private readonly AddressBook _addresses = new(lookUp ?? LookUpAsync, timeProvider);

    /// <summary>
    /// Connects. A name with several addresses is refused only when each of them refuses.
    /// </summary>
    public async ValueTask<ConnectionContext> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        SocketException? failure = null;
        foreach (var group in await FindAsync(endpoint, cancellationToken))
        {
            var (socket, refusal) = await TryConnectAsync(endpoint, group, cancellationToken);
            if (socket is not null)
            {
                return new SocketConnection(socket, timeProvider);
            }

            failure = Worse(failure, refusal);
        }

        throw failure ?? new SocketException((int)SocketError.HostNotFound);
    }

    public async Task<IReadOnlyList<EndPoint>> ResolveAsync(DnsEndPoint name, bool useCache, CancellationToken cancellationToken)
    {
        var addresses = useCache
            ? (await _addresses.FindAsync(name, cancellationToken)).SelectMany(group => group).Select(target => target.Address)
            : await (lookUp ?? LookUpAsync)(name).WaitAsync(cancellationToken);
        return [.. addresses.Select(address => new ResolvedEndPoint(name, address))];
    }

    public void Learn(EndPoint dialled, EndPoint? answering, bool isRight)
    {
        if (dialled is DnsEndPoint name && answering is IPEndPoint { Address: var address })
        {
            _addresses.Learn(name, address, isRight);
        }
    }

    /// <summary>Listens on an address; on all addresses of this host for a name other than <c>localhost</c>.</summary>
    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        SocketException? failure = null;
        foreach (var address in await ResolveForBindingAsync(endpoint, cancellationToken))
        {
            // Not SO_REUSEADDR by hand: .NET sets it for a listener where it only forgives TIME_WAIT, and its own
            // "ReuseAddress" option would also let a second process listen on this port.
            Socket? socket = null;
            try
            {
                socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
                if (address.Address.Equals(IPAddress.IPv6Any))
                {
                    socket.DualMode = true;
                }

                socket.Bind(address);
                socket.Listen(Backlog);
                return new TcpConnectionListener(socket, timeProvider);
            }
            catch (SocketException exception)
            {
                socket?.Dispose();
                failure = exception;
            }
        }

        throw failure ?? new SocketException((int)SocketError.HostNotFound);
    }

    private async ValueTask<IEnumerable<IPEndPoint[]>> FindAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        endpoint switch
        {
            ResolvedEndPoint resolved => [[resolved.Target]],
            DnsEndPoint name => await _addresses.FindAsync(name, cancellationToken),
            _ => [[.. await ResolveAsync(endpoint, cancellationToken)]],
        };

    private static Task<IPAddress[]> LookUpAsync(DnsEndPoint name) =>
        Dns.GetHostAddressesAsync(name.Host, name.AddressFamily, CancellationToken.None);

    private async Task<(Socket? Socket, SocketException? Refusal)> TryConnectAsync(
        EndPoint dialled, IPEndPoint[] group, CancellationToken cancellationToken)
    {
        try
        {
            return await (group.Length == 1 ? TryConnectAsync(group[0], cancellationToken) : TryConnectAsync(group, cancellationToken));
        }
        catch (OperationCanceledException)
        {
            // The others behind the name get their chance first next time.
            foreach (var silent in group)
            {
                Learn(dialled, silent, isRight: false);
            }

            throw;
        }
    }

    /// <summary>Dials all at once, and keeps the first that takes the connection.</summary>
    private static async Task<(Socket? Socket, SocketException? Refusal)> TryConnectAsync(
        IPEndPoint[] addresses,
        CancellationToken cancellationToken)
    {
        using var won = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Socket? first = null;
        SocketException? failure = null;
        await foreach (var attempt in Task.WhenEach(addresses.Select(address => TryConnectAsync(address, won.Token))))
        {
            if (attempt.IsCanceled)
            {
                continue;
            }

            var (socket, refusal) = await attempt;
            failure = Worse(failure, refusal);
            if (first is null && socket is not null)
            {
                first = socket;
                await won.CancelAsync();
            }
            else
            {
                socket?.Dispose();
            }
        }

        if (first is null)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }

        return (first, failure);
    }

    /// <summary>Of two failures the one that says more than that nobody listens: a refusal must be unanimous.</summary>
    private static SocketException? Worse(SocketException? one, SocketException? other) =>
        one is null || (other is not null && one.SocketErrorCode == SocketError.ConnectionRefused) ? other : one;

    /// <summary>
    /// The socket, or why there is none. A failover waits for a refusal: what is thrown takes longer than what is returned.
    /// </summary>
    private static async Task<(Socket? Socket, SocketException? Refusal)> TryConnectAsync(
        IPEndPoint address,
        CancellationToken cancellationToken)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            SocketTuning.Configure(socket);
            SocketTuning.ReportRefusalAtOnce(socket);
            var connecting = socket.ConnectAsync(address, cancellationToken).AsTask();
            await connecting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var refusal = connecting.Exception?.InnerException as SocketException;
            if (refusal is null)
            {
                await connecting; // Throws if it was cancelled.

                // TCP lets a socket connect to itself when its own port is the one it dials; possible only if nobody listens there.
                refusal = Equals(socket.LocalEndPoint, socket.RemoteEndPoint)
                    ? new SocketException((int)SocketError.ConnectionRefused)
                    : null;
            }

            if (refusal is null)
            {
                return (socket, null);
            }

            socket.Close(timeout: 0);
            return (null, refusal);
        }
        catch
        {
            socket.Close(timeout: 0);
            throw;
        }
    }

    private static async Task<IEnumerable<IPEndPoint>> ResolveForBindingAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        if (endpoint is DnsEndPoint { Host: var host, Port: var port } && !IPAddress.TryParse(host, out _)
            && !host.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            // A host often knows its own name by a loopback address, where no other host would reach it.
            return [new(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, port), new(IPAddress.Any, port)];
        }

        return await ResolveAsync(endpoint, cancellationToken);
    }

    private static async Task<IEnumerable<IPEndPoint>> ResolveAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        switch (endpoint)
        {
            case IPEndPoint address:
                return [address];
            case DnsEndPoint name:
                var addresses = await Dns.GetHostAddressesAsync(name.Host, name.AddressFamily, cancellationToken);
                return addresses.Select(address => new IPEndPoint(address, name.Port));
            default:
                throw new NotSupportedException($"The address '{endpoint}' is neither an IP address nor a host name with a port.");
        }
    }
}
