using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Configuration;
using Failover.Diagnostics;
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
    private readonly PortDialler _dialler;
    private readonly Prober _prober;
    private readonly TaskCompletionSource<Exception> _listenerFailed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly OneRun _closing;
    private readonly OneRun _disposal;
    private PortListener? _listener;
    private int _started;

    /// <param name="options">Names, addresses and limits.</param>
    /// <param name="network">TCP or an in-memory network. Not disposed by this class.</param>
    /// <param name="epochs">Supplies and records the storage epochs exchanged in handshakes.</param>
    /// <param name="timeProvider">Times handshakes and probes.</param>
    /// <param name="logger">Receives event ids 3000 to 3099.</param>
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
        var refused = new RefusedMembers(timeProvider);
        _streams = new AcceptedStreams(options, _sessions, refused);
        _dialler = new PortDialler(options, network, epochs, Peers, refused);
        Survey = new PeerStatusProbe(options, _dialler, Peers, timeProvider);
        _prober = new Prober(options, _dialler, timeProvider, _throttle, logger);
        _closing = new OneRun(CloseStreamsAsync);
        _disposal = new OneRun(DisposeOnceAsync);
    }

    public ClusterPortOptions Options => _options;

    /// <summary>The configuration that each peer has reported.</summary>
    public PeerRegistry Peers { get; } = new();

    /// <summary>Probes all other members for diagnostic messages.</summary>
    public PeerStatusProbe Survey { get; }

    public ChannelReader<IFrameChannel> AcceptedSessions => _streams.Sessions;

    public ChannelReader<IFrameChannel> AcceptedRaft => _streams.Raft;

    /// <summary>The channels on which non-voting members replicate the state.</summary>
    public ChannelReader<IFrameChannel> AcceptedFollowers => _streams.Followers;

    /// <inheritdoc />
    public long Roster => _options.Voters.Value.Hash;

    /// <summary>
    /// Called with the address of a member that has a newer voter set. May be called repeatedly and on any thread, and must not block or
    /// throw. Set it before starting the port.
    /// </summary>
    public Action<EndPoint>? LaterListSeen
    {
        get => _dialler.LaterListSeen;
        set => _dialler.LaterListSeen = value;
    }

    /// <summary>
    /// Returns the highest Raft term known to this process, for every handshake response. Called on any thread, even after Raft has
    /// stopped, and must not throw. Set it before starting the port.
    /// </summary>
    public Func<long> FindRaftTerm { get; set; } = static () => 0;

    public Task<Exception> ListenerFailed => _listenerFailed.Task;

    /// <inheritdoc />
    public bool IsReachable => !_listenerFailed.Task.IsCompleted;

    /// <summary>The listening address, or null before the port has started.</summary>
    public EndPoint? LocalEndPoint { get; private set; }

    /// <summary>The number of open connections and session channels, including pending handshakes.</summary>
    public int OpenConnections => _streams.Count + _dialler.Count + _sessions.Count + (_listener?.PendingHandshakes ?? 0);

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
        _dialler.Port = (listener.EndPoint as IPEndPoint)?.Port ?? 0;
        _listener = new PortListener(listener, _streams, _options, FindRaftTerm, _epochs, Peers, _timeProvider, _throttle, _logger)
        {
            LaterListSeen = LaterListSeen,
        };
        _logger.Listening(_options.Self, listener.EndPoint, _options.Process);
        _ = ForwardFailureAsync(_listener.Failed);
    }

    public async Task<IFrameChannel> DialSessionAsync(string member, CancellationToken cancellationToken, Action? connected = null) =>
        member == _options.Self ? await DialSelfAsync().ConfigureAwait(false) : await DialAsync(StreamKind.Session, member, connected, cancellationToken).ConfigureAwait(false);

    public async Task<IFrameChannel> DialRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null)
    {
        try
        {
            return await DialAsync(StreamKind.Raft, member, connected, cancellationToken).ConfigureAwait(false);
        }
        catch (IOException exception) when (exception.InnerException is HandshakeException { Code: not ResponseCode.NotServing } reason)
        {
            _logger.StreamRejected(_throttle, StreamKind.Raft, member, reason.Message);
            throw;
        }
    }

    /// <summary>Opens a state replication channel to whichever voter listens at an address.</summary>
    /// <exception cref="IOException">No voter is reachable there, or it rejected the connection.</exception>
    public Task<IFrameChannel> DialStateAsync(EndPoint address, CancellationToken cancellationToken) =>
        DialAsync(StreamKind.State, HandshakeRequest.AnyMember, address, connected: null, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, CancellationToken cancellationToken) =>
        ProbeAsync(member, endPoint: null, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken) =>
        _prober.ProbeAsync(member, endPoint, cancellationToken);

    /// <summary>Probes a member at its address in a proposed voter set, and checks its certificate against that set.</summary>
    /// <exception cref="SocketException">The connection failed.</exception>
    /// <exception cref="IOException">The peer is not a cluster port, or its certificate was rejected.</exception>
    public Task<HandshakeResponse> ProbeVoterAsync(
        string member, IReadOnlyDictionary<string, EndPoint> voters, CancellationToken cancellationToken) =>
        _dialler.AskAsync(member, voters[member], cancellationToken, _options.Security.ForVoters(voters));

    public Task WatchAsync(PeerIdentity process, string endPoint, Action ended, CancellationToken cancellationToken) =>
        IPEndPoint.TryParse(endPoint, out var known)
            ? new IdleConnection(_options, _dialler, process, known, ended, _timeProvider, _logger).HoldAsync(cancellationToken)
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
        var failure = new ListenFailure(_options, _dialler, _timeProvider);
        var started = _timeProvider.GetTimestamp();

        // A process that is closing its listener no longer responds to probes, so wait briefly even for an unidentified owner.
        var patience = _options.PreviousProcessTimeout < ClosingTimeout ? _options.PreviousProcessTimeout : ClosingTimeout;
        while (true)
        {
            try
            {
                return await _network.BindAsync(address, cancellationToken).ConfigureAwait(false);
            }
            catch (SocketException error)
            {
                if (error.SocketErrorCode != SocketError.AddressAlreadyInUse || _timeProvider.GetElapsedTime(started) >= patience)
                {
                    throw await failure.ExplainAsync(error, address, cancellationToken).ConfigureAwait(false);
                }
            }

            if (patience < _options.PreviousProcessTimeout && await failure.IsPreviousProcessAsync(address, cancellationToken).ConfigureAwait(false))
            {
                patience = _options.PreviousProcessTimeout;
                _logger.WaitsForEarlierProcess(
                    $"port {EndPointText.Format(address)}", $"member '{_options.Self}'", patience.TotalSeconds);
            }

            await Task.Delay(BindInterval, _timeProvider, cancellationToken).ConfigureAwait(false);
        }
    }

    private Task<IFrameChannel> DialAsync(StreamKind kind, string member, Action? connected, CancellationToken cancellationToken) =>
        _options.Members.TryGetValue(member, out var address)
            ? DialAsync(kind, member, address, connected, cancellationToken)
            : throw new IOException($"There is no member named '{member}'.");

    private async Task<IFrameChannel> DialAsync(
        StreamKind kind, string member, EndPoint address, Action? connected, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(_options.HandshakeTimeout, _timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var whom = member == HandshakeRequest.AnyMember
            ? $"The member at {EndPointText.Format(address)}"
            : $"Member '{member}' at {address}";
        try
        {
            return await OpenAsync(kind, member, address, connected, ended.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"{whom} did not respond within {_options.HandshakeTimeout.TotalSeconds} s.", exception);
        }
        catch (SocketException exception)
        {
            throw new IOException($"{whom} could not be reached: {exception.Message}.", exception);
        }
        catch (HandshakeException exception)
        {
            throw new IOException($"{whom} rejected the connection: {exception.Message}.", exception);
        }
    }

    private async Task<IFrameChannel> OpenAsync(
        StreamKind kind, string member, EndPoint address, Action? connected, CancellationToken cancellationToken)
    {
        var connection = await _dialler.OpenAsync(kind, member, address, cancellationToken).ConfigureAwait(false);
        try
        {
            connected?.Invoke();
            var answer = await _dialler.HandshakeAsync(connection, kind, member, cancellationToken).ConfigureAwait(false);
            return await _sessions.CreateAsync(connection, answer.Identity, kind).ConfigureAwait(false);
        }
        catch
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task<IFrameChannel> DialSelfAsync()
    {
        var (dialled, accepted) = await _sessions.CreateLocalPairAsync().ConfigureAwait(false);
        if (_streams.TryTake(accepted))
        {
            return dialled;
        }

        await dialled.DisposeAsync().ConfigureAwait(false);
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
        await _dialler.CloseAsync().ConfigureAwait(false);
        await _streams.CloseIdleAsync().ConfigureAwait(false);
        if (_listener is not null)
        {
            await _listener.DisposeAsync().ConfigureAwait(false);
            _logger.ListenerClosed(_options.Self);
        }
    }

    private async Task ForwardFailureAsync(Task<Exception> failed) => _listenerFailed.TrySetResult(await failed.ConfigureAwait(false));
}
