using System.Net;
using System.Net.Sockets;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>The TCP network. Supports <see cref="IPEndPoint"/> and <see cref="DnsEndPoint"/>. Thread-safe.</summary>
/// <remarks><paramref name="lookUp"/> replaces the system resolver in tests.</remarks>
internal sealed class TcpClusterNetwork(TimeProvider timeProvider, Func<DnsEndPoint, Task<IPAddress[]>>? lookUp = null) : IClusterNetwork
{
    /// <summary>Large enough for a burst, because a client whose SYN is dropped retries only after a second.</summary>
    private const int Backlog = 4_096;

    private readonly DnsCache _addresses = new(lookUp ?? HostResolver.Default.LookUpAsync, timeProvider);

    public ReaderThreads Readers { get; } = new();

    /// <summary>Connects to an endpoint. A name with several addresses counts as refused only if every address refuses.</summary>
    public async ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        new SocketConnection(await ConnectSocketAsync(endpoint, cancellationToken).ConfigureAwait(false), Readers, ReaderPriority.None);

    /// <inheritdoc />
    public async ValueTask<Connection> ConnectWithReaderThreadAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        var socket = await ConnectSocketAsync(endpoint, new SocketConnector(Readers), cancellationToken).ConfigureAwait(false);
        return new SocketConnection(socket, Readers, ReaderPriority.High);
    }

    /// <summary>Connects as <see cref="ConnectAsync"/> does, and leaves reading to the caller.</summary>
    public ValueTask<Socket> ConnectSocketAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        ConnectSocketAsync(endpoint, new SocketConnector(threads: null), cancellationToken);

    public async Task<IReadOnlyList<EndPoint>> ResolveAsync(DnsEndPoint name, bool useCache, CancellationToken cancellationToken)
    {
        var addresses = useCache
            ? (await _addresses.FindAsync(name, cancellationToken).ConfigureAwait(false))
                .SelectMany(group => group).Select(target => target.Address)
            : await LookUpAsync(name, cancellationToken).ConfigureAwait(false);
        return [.. addresses.Select(address => new ResolvedEndPoint(name, address))];
    }

    public Task RefreshAsync(DnsEndPoint name) => _addresses.RefreshAsync(name);

    public void RecordResult(EndPoint configured, EndPoint? remote, bool isExpectedPeer)
    {
        if (configured is DnsEndPoint name && remote is IPEndPoint { Address: var address })
        {
            _addresses.RecordResult(name, address, isExpectedPeer);
        }
    }

    /// <summary>Listens on an address; on all addresses of this host for a name other than <c>localhost</c>.</summary>
    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        SocketException? failure = null;
        foreach (var address in await ResolveForBindingAsync(endpoint, cancellationToken).ConfigureAwait(false))
        {
            // Do not set ReuseAddress, which would let a second process listen on this port. .NET already sets SO_REUSEADDR on platforms
            // where it only permits rebinding during TIME_WAIT.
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
                return new TcpConnectionListener(socket, Readers);
            }
            catch (SocketException exception)
            {
                socket?.Dispose();
                failure = exception;

                // If "localhost" has two addresses, a duplicate of this member would otherwise listen on the second one.
                if (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
                {
                    break;
                }
            }
        }

        throw failure ?? new SocketException((int)SocketError.HostNotFound);
    }

    private async ValueTask<IEnumerable<IPEndPoint[]>> FindAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        endpoint switch
        {
            ResolvedEndPoint resolved => [[resolved.Target]],
            DnsEndPoint name => await _addresses.FindAsync(name, cancellationToken).ConfigureAwait(false),
            _ => [[.. await ResolveAsync(endpoint, cancellationToken).ConfigureAwait(false)]],
        };

    private Task<IPAddress[]> LookUpAsync(DnsEndPoint name, CancellationToken cancellationToken) =>
        (lookUp ?? HostResolver.Default.LookUpAsync)(name).IgnoreLateFailure().WaitAsync(cancellationToken);

    private async ValueTask<Socket> ConnectSocketAsync(EndPoint endpoint, SocketConnector connector, CancellationToken cancellationToken)
    {
        SocketException? failure = null;
        foreach (var group in await FindAsync(endpoint, cancellationToken).ConfigureAwait(false))
        {
            var result = await TryConnectAsync(endpoint, group, connector, cancellationToken).ConfigureAwait(false);
            if (result.Socket is { } socket)
            {
                return socket;
            }

            failure = SocketConnector.PreferNonRefusal(failure, result.Error);
        }

        throw failure ?? new SocketException((int)SocketError.HostNotFound);
    }

    private async Task<ConnectResult> TryConnectAsync(
        EndPoint configured, IPEndPoint[] group, SocketConnector connector, CancellationToken cancellationToken)
    {
        try
        {
            return await connector.TryConnectAsync(group, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // Try the name's other addresses first next time.
            foreach (var silent in group)
            {
                RecordResult(configured, silent, isExpectedPeer: false);
            }

            throw;
        }
    }

    private async Task<IEnumerable<IPEndPoint>> ResolveForBindingAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        if (endpoint is DnsEndPoint { Host: var host, Port: var port } && !IPAddress.TryParse(host, out _)
            && !host.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            // A host often resolves its own name to a loopback address, which other hosts cannot reach.
            return [new(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, port), new(IPAddress.Any, port)];
        }

        return await ResolveAsync(endpoint, cancellationToken).ConfigureAwait(false);
    }

    private async Task<IEnumerable<IPEndPoint>> ResolveAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        switch (endpoint)
        {
            case IPEndPoint address:
                return [address];
            case DnsEndPoint name:
                var addresses = await LookUpAsync(name, cancellationToken).ConfigureAwait(false);
                return addresses.Select(address => new IPEndPoint(address, name.Port));
            default:
                throw new NotSupportedException($"The address '{endpoint}' is neither an IP address nor a host name with a port.");
        }
    }
}
