using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>The network implementation of the cluster port. Thread-safe.</summary>
internal sealed class ClusterPort : IClusterPort
{
    /// <summary>The limit per <see cref="LogThrottle.Window"/>, so that a peer cannot flood the log by varying its requests.</summary>
    private const int MaxLoggedRejections = 10;

    /// <summary>The retry interval for binding a port that an earlier process still holds.</summary>
    private static readonly TimeSpan BindInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>How long a listener may take to close.</summary>
    private static readonly TimeSpan ClosingTimeout = TimeSpan.FromSeconds(1);

    private readonly ClusterPortOptions _options;
    private readonly IClusterNetwork _network;
    private readonly IEpochRegistry _epochs;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly LogThrottle _throttle;
    private readonly SessionTable _sessions;
    private readonly AcceptedStreams _streams;
    private readonly PortConnector _connector;
    private readonly Prober _prober;
    private readonly TaskCompletionSource<Exception> _listenerFailed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly AsyncOnce _closing;
    private readonly AsyncOnce _disposal;
    private PortListener? _listener;
    private int _started;

    public ClusterPort(
        ClusterPortOptions options,
        IClusterNetwork network,
        IEpochRegistry epochs,
        TimeProvider timeProvider,
        ILogger logger)
    {
        _options = options;
        _network = network;
        _epochs = epochs;
        _timeProvider = timeProvider;
        _logger = logger;
        _throttle = new LogThrottle(timeProvider, MaxLoggedRejections);
        _sessions = new SessionTable(options, timeProvider, logger);
        var backoff = new RejectionBackoff(timeProvider);
        _streams = new AcceptedStreams(options, _sessions, backoff);
        _connector = new PortConnector(options, network, epochs, Peers, backoff);
        StatusProbe = new PeerStatusProbe(options, _connector, Peers, timeProvider);
        _prober = new Prober(options, _connector, timeProvider, _throttle, logger);
        _closing = new AsyncOnce(CloseStreamsAsync);
        _disposal = new AsyncOnce(DisposeOnceAsync);
    }

    public ClusterPortOptions Options => _options;

    /// <summary>The configuration that each peer has reported.</summary>
    public PeerRegistry Peers { get; } = new();

    /// <summary>Probes all other members for diagnostic messages.</summary>
    public PeerStatusProbe StatusProbe { get; }

    public ChannelReader<IFrameChannel> AcceptedSessions => _streams.Sessions;

    public ChannelReader<IFrameChannel> AcceptedRaft => _streams.Raft;

    /// <summary>The channels on which non-voting members replicate the state.</summary>
    public ChannelReader<IFrameChannel> AcceptedState => _streams.State;

    /// <inheritdoc />
    public long VoterSetHash => _options.Voters.Value.Hash;

    /// <summary>
    /// Called with the address of a member that has a newer voter set. May be called repeatedly and on any thread, and must not block or
    /// throw. Set it before starting the port.
    /// </summary>
    public Action<EndPoint>? NewerVoterSetSeen
    {
        get => _connector.NewerVoterSetSeen;
        set => _connector.NewerVoterSetSeen = value;
    }

    /// <summary>
    /// Returns the highest Raft term known to this process, for every handshake response. Called on any thread, even after Raft has
    /// stopped, and must not throw. Set it before starting the port.
    /// </summary>
    public Func<long> FindRaftTerm { get; set; } = static () => 0;

    public Task<Exception> ListenerFailed => _listenerFailed.Task;

    /// <inheritdoc />
    public bool IsReachable => !_listenerFailed.Task.IsCompleted;

    /// <inheritdoc />
    public bool LacksReaderThreads => _sessions.LacksReaderThreads;

    /// <summary>The listening address, or null before the port has started.</summary>
    public EndPoint? LocalEndPoint { get; private set; }

    /// <summary>The number of open connections and session channels, including pending handshakes.</summary>
    public int OpenConnections => _streams.Count + _connector.Count + _sessions.Count + (_listener?.PendingHandshakes ?? 0);

    /// <exception cref="SocketException">
    /// The address is in use or does not belong to this host. The message names the setting and the fix.
    /// </exception>
    /// <exception cref="InvalidOperationException">The port has already been started.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (Interlocked.Exchange(ref _started, 1) != 0)
        {
            throw new InvalidOperationException("The cluster port can be started only once.");
        }

        var address = _options.ListenEndPoint ?? _options.Members[_options.Self];
        var listener = await BindAsync(address, cancellationToken).ConfigureAwait(false);
        LocalEndPoint = listener.EndPoint;
        _connector.Port = (listener.EndPoint as IPEndPoint)?.Port ?? 0;
        _listener = new PortListener(listener, _streams, _options, FindRaftTerm, _epochs, Peers, _timeProvider, _throttle, _logger)
        {
            NewerVoterSetSeen = NewerVoterSetSeen,
        };
        _logger.Listening(_options.Self, listener.EndPoint, _options.Process);
        ForwardFailureAsync(_listener.Failed).Discard(_logger);
    }

    public async Task<IFrameChannel> ConnectSessionAsync(string member, CancellationToken cancellationToken, Action? connected = null) =>
        await (member == _options.Self ? ConnectSelfAsync() : ConnectAsync(StreamKind.Session, member, connected, cancellationToken))
            .ConfigureAwait(false);

    public async Task<IFrameChannel> ConnectRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null)
    {
        try
        {
            return await ConnectAsync(StreamKind.Raft, member, connected, cancellationToken).ConfigureAwait(false);
        }
        catch (IOException exception) when (exception.InnerException is HandshakeException { Code: not ResponseCode.NotServing } reason)
        {
            _logger.StreamRejected(_throttle, StreamKind.Raft, member, reason.Message);
            throw;
        }
    }

    /// <summary>Opens a state replication channel to whichever voter listens at an address.</summary>
    /// <exception cref="IOException">No voter is reachable there, or it rejected the connection.</exception>
    public Task<IFrameChannel> ConnectStateAsync(EndPoint address, CancellationToken cancellationToken) =>
        ConnectStateAsync(address, maxPoolDelay: TimeSpan.Zero, cancellationToken);

    /// <summary>Opens a state channel, and extends the handshake's timeout by the thread pool's delay, up to a maximum.</summary>
    /// <exception cref="IOException">No voter is reachable there, or it rejected the connection.</exception>
    public Task<IFrameChannel> ConnectStateAsync(EndPoint address, TimeSpan maxPoolDelay, CancellationToken cancellationToken) =>
        ConnectAsync(StreamKind.State, HandshakeRequest.AnyMember, address, connected: null, maxPoolDelay, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, CancellationToken cancellationToken) =>
        ProbeAsync(member, endPoint: null, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken) =>
        _prober.ProbeAsync(member, endPoint, cancellationToken);

    /// <summary>Probes a member at its address in a proposed voter set, and checks its certificate against that set.</summary>
    /// <exception cref="SocketException">The connection failed.</exception>
    /// <exception cref="IOException">The peer is not a cluster port, or its certificate was rejected.</exception>
    public Task<HandshakeResponse> ProbeVoterAsync(
        string member, IReadOnlyDictionary<string, EndPoint> voters, CancellationToken cancellationToken) =>
        _connector.ProbeAsync(member, voters[member], cancellationToken, _options.Security.ForVoters(voters));

    public Task WatchAsync(PeerIdentity process, string endPoint, Action ended, CancellationToken cancellationToken) =>
        IPEndPoint.TryParse(endPoint, out var known)
            ? new IdleConnection(_options, _connector, process, known, ended, _timeProvider, _logger).HoldAsync(cancellationToken)
            : Task.CompletedTask;

    /// <summary>
    /// Flushes and closes the sessions, closes the Raft streams, and accepts no new ones. Probes are still served until the port is
    /// disposed (rule 6). Idempotent.
    /// </summary>
    public Task CloseSessionsAsync() => _closing.StartAsync();

    /// <summary>Closes sessions and Raft streams, and the listener last.</summary>
    public ValueTask DisposeAsync() => new(_disposal.StartAsync());

    /// <summary>Binds the port, waiting for an earlier process of this member to release it if necessary.</summary>
    private async Task<IConnectionListener> BindAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var failure = new ListenFailure(_options, _connector, _timeProvider);
        var started = _timeProvider.GetTimestamp();

        // A process that is closing its listener no longer responds to probes, so wait briefly even for an unidentified owner.
        var timeout = _options.PreviousProcessTimeout < ClosingTimeout ? _options.PreviousProcessTimeout : ClosingTimeout;
        while (true)
        {
            try
            {
                return await _network.BindAsync(address, cancellationToken).ConfigureAwait(false);
            }
            catch (SocketException error)
            {
                if (error.SocketErrorCode != SocketError.AddressAlreadyInUse || _timeProvider.GetElapsedTime(started) >= timeout)
                {
                    throw await failure.ExplainAsync(error, address, cancellationToken).ConfigureAwait(false);
                }
            }

            if (timeout < _options.PreviousProcessTimeout
                && await failure.IsPreviousProcessAsync(address, cancellationToken).ConfigureAwait(false))
            {
                timeout = _options.PreviousProcessTimeout;
                _logger.WaitsForEarlierProcess(
                    $"port {EndPointText.Format(address)}", $"member '{_options.Self}'", timeout.TotalSeconds);
            }

            await Task.Delay(BindInterval, _timeProvider, cancellationToken).ConfigureAwait(false);
        }
    }

    private Task<IFrameChannel> ConnectAsync(StreamKind kind, string member, Action? connected, CancellationToken cancellationToken) =>
        _options.Members.TryGetValue(member, out var address)
            ? ConnectAsync(kind, member, address, connected, maxPoolDelay: TimeSpan.Zero, cancellationToken)
            : throw new IOException($"There is no member named '{member}'.");

    private async Task<IFrameChannel> ConnectAsync(
        StreamKind kind, string member, EndPoint address, Action? connected, TimeSpan maxPoolDelay, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var timeout = new PoolAwareTimeout(ended, _options.HandshakeTimeout, maxPoolDelay, _timeProvider);
        var peer = member == HandshakeRequest.AnyMember
            ? $"The member at {EndPointText.Format(address)}"
            : $"Member '{member}' at {address}";
        try
        {
            return await OpenAsync(kind, member, address, connected, ended.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"{peer} did not respond within {_options.HandshakeTimeout.TotalSeconds} s.", exception);
        }
        catch (SocketException exception)
        {
            throw new IOException($"{peer} could not be reached: {exception.Message}.", exception);
        }
        catch (HandshakeException exception)
        {
            throw new IOException($"{peer} rejected the connection: {exception.Message}.", exception);
        }
    }

    private async Task<IFrameChannel> OpenAsync(
        StreamKind kind, string member, EndPoint address, Action? connected, CancellationToken cancellationToken)
    {
        var connection = await _connector.OpenAsync(kind, member, address, cancellationToken).ConfigureAwait(false);
        try
        {
            connected?.Invoke();
            var response = await _connector.HandshakeAsync(connection, kind, member, cancellationToken).ConfigureAwait(false);
            return await _sessions.CreateAsync(connection, response.Identity, kind, isAccepted: false).ConfigureAwait(false);
        }
        catch
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task<IFrameChannel> ConnectSelfAsync()
    {
        var (outbound, accepted) = await _sessions.CreateLocalPairAsync().ConfigureAwait(false);
        if (_streams.TryTake(accepted))
        {
            return outbound;
        }

        await outbound.DisposeAsync().ConfigureAwait(false);
        throw new IOException("The cluster port is closed.");
    }

    private async Task CloseStreamsAsync()
    {
        _streams.Stop();
        await _sessions.CloseAllAsync().ConfigureAwait(false);
        await _streams.CloseAsync().ConfigureAwait(false);
    }

    private async Task DisposeOnceAsync()
    {
        await CloseSessionsAsync().ConfigureAwait(false);
        await _connector.CloseAsync().ConfigureAwait(false);
        await _streams.CloseIdleAsync().ConfigureAwait(false);
        if (_listener is not null)
        {
            await _listener.DisposeAsync().ConfigureAwait(false);
            _logger.ListenerClosed(_options.Self);
        }
    }

    private async Task ForwardFailureAsync(Task<Exception> failed) => _listenerFailed.TrySetResult(await failed.ConfigureAwait(false));
}
