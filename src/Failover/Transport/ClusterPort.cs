using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Failover.Diagnostics;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>The cluster port over a network. Safe to use from any thread.</summary>
internal sealed class ClusterPort : IClusterPort
{
    /// <summary>How often a port that an earlier process still has is tried again.</summary>
    private static readonly TimeSpan BindInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>How long the end of a listener may take.</summary>
    private static readonly TimeSpan ClosingTimeout = TimeSpan.FromSeconds(1);

    private readonly ClusterPortOptions _options;
    private readonly IClusterNetwork _network;
    private readonly Func<long> _raftTerm;
    private readonly IMarkBook _marks;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly RateLimitedLog _refusals;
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
    /// <param name="network">TCP, or a network in memory. Not disposed here.</param>
    /// <param name="raftTerm">
    /// The highest Raft term that this process knows. Called from any thread, for every answer, also after Raft has stopped; must not
    /// throw.
    /// </param>
    /// <param name="marks">What to tell in handshakes, and whom to tell what was heard.</param>
    /// <param name="timeProvider">Bounds handshakes and probes.</param>
    /// <param name="logger">Takes event ids 3000 to 3099.</param>
    public ClusterPort(
        ClusterPortOptions options,
        IClusterNetwork network,
        Func<long> raftTerm,
        IMarkBook marks,
        TimeProvider timeProvider,
        ILogger logger)
    {
        _options = options;
        _network = network;
        _raftTerm = raftTerm;
        _marks = marks;
        _timeProvider = timeProvider;
        _logger = logger;
        _refusals = new RateLimitedLog(timeProvider, logger);
        _sessions = new SessionTable(options, timeProvider, logger);
        var refused = new RefusedMembers(timeProvider);
        _streams = new AcceptedStreams(options, _sessions, refused);
        _dialler = new PortDialler(options, network, marks, Peers, refused);
        Survey = new PeerSurvey(options, _dialler, Peers, timeProvider);
        _prober = new Prober(options, _dialler, timeProvider, _refusals);
        _closing = new OneRun(CloseStreamsAsync);
        _disposal = new OneRun(DisposeOnceAsync);
    }

    public ClusterPortOptions Options => _options;

    /// <summary>What other processes said about their configuration.</summary>
    public PeerBook Peers { get; } = new();

    /// <summary>Asks all other members, for messages to people.</summary>
    public PeerSurvey Survey { get; }

    public ChannelReader<IFrameChannel> AcceptedSessions => _streams.Sessions;

    public ChannelReader<IFrameChannel> AcceptedRaft => _streams.Raft;

    /// <summary>The channels on which members without a vote follow the state.</summary>
    public ChannelReader<IFrameChannel> AcceptedFollowers => _streams.Followers;

    /// <inheritdoc />
    public long Roster => _options.Roster;

    /// <summary>
    /// Is told, from any thread and perhaps often, at which address a member goes by a later list of members than this one. To be set before
    /// the start; must not block or throw.
    /// </summary>
    public Action<EndPoint>? LaterListSeen
    {
        get => _dialler.LaterListSeen;
        set => _dialler.LaterListSeen = value;
    }

    public Task<Exception> ListenerFailed => _listenerFailed.Task;

    /// <inheritdoc />
    public bool IsReachable => !_listenerFailed.Task.IsCompleted;

    /// <summary>Where the port listens; null before it does.</summary>
    public EndPoint? LocalEndPoint { get; private set; }

    /// <summary>How many connections and session channels are open, or in their handshake.</summary>
    public int OpenConnections => _streams.Count + _dialler.Count + _sessions.Count + (_listener?.PendingHandshakes ?? 0);

    /// <exception cref="SocketException">
    /// The address is in use, or not this host's; the message names the setting and the way out.
    /// </exception>
    /// <exception cref="InvalidOperationException">The port was started before.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (Interlocked.Exchange(ref _started, 1) != 0)
        {
            throw new InvalidOperationException("The cluster port can be started only once.");
        }

        var address = _options.ListenEndPoint ?? _options.Members[_options.Self];
        var listener = await BindAsync(address, cancellationToken);
        LocalEndPoint = listener.EndPoint;
        _dialler.Port = (listener.EndPoint as IPEndPoint)?.Port ?? 0;
        _listener = new PortListener(listener, _streams, _options, _raftTerm, _marks, Peers, _timeProvider, _refusals, _logger)
        {
            LaterListSeen = LaterListSeen,
        };
        _logger.Listening(_options.Self, listener.EndPoint, _options.Process);
        _ = ForwardFailureAsync(_listener.Failed);
    }

    public async Task<IFrameChannel> DialSessionAsync(string member, CancellationToken cancellationToken, Action? connected = null) =>
        member == _options.Self ? await DialSelfAsync() : await DialAsync(StreamKind.Session, member, connected, cancellationToken);

    public async Task<IFrameChannel> DialRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null)
    {
        try
        {
            return await DialAsync(StreamKind.Raft, member, connected, cancellationToken);
        }
        catch (IOException exception) when (exception.InnerException is HandshakeException { Code: not AnswerCode.NotServing } reason)
        {
            _refusals.Write($"{member} {reason.Message}", (logger, more) =>
                logger.StreamWasRefused(StreamKind.Raft, member, reason.Message, more));
            throw;
        }
    }

    /// <summary>Opens a channel to whichever member that votes is at an address, to follow the state there.</summary>
    /// <exception cref="IOException">None is there, or it refused; the message says what.</exception>
    public Task<IFrameChannel> DialStateAsync(EndPoint address, CancellationToken cancellationToken) =>
        DialAsync(StreamKind.State, HandshakeRequest.AnyMember, address, connected: null, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, CancellationToken cancellationToken) =>
        ProbeAsync(member, endPoint: null, cancellationToken);

    public Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken) =>
        _prober.ProbeAsync(member, endPoint, cancellationToken);

    /// <summary>Probes a member at its address in a voter set that does not apply yet, and checks its certificate against that set.</summary>
    /// <exception cref="SocketException">The connection failed.</exception>
    /// <exception cref="IOException">The peer is not a cluster port, or its certificate was rejected.</exception>
    public Task<HandshakeAnswer> ProbeVoterAsync(
        string member, IReadOnlyDictionary<string, EndPoint> voters, CancellationToken cancellationToken) =>
        _dialler.AskAsync(member, voters[member], cancellationToken, _options.Security.ForVoters(voters));

    public Task WatchAsync(PeerIdentity process, string endPoint, Action ended, CancellationToken cancellationToken) =>
        IPEndPoint.TryParse(endPoint, out var known)
            ? new IdleConnection(_options, _dialler, process, known, ended, _timeProvider, _logger).HoldAsync(cancellationToken)
            : Task.CompletedTask;

    /// <summary>
    /// Closes the sessions, each after what it has queued, and the Raft streams, and takes no more of them; probes are answered still,
    /// until the port is disposed (rule 6). Idempotent.
    /// </summary>
    public Task CloseSessionsAsync() => _closing.StartAsync();

    /// <summary>Closes sessions and Raft streams, and the listener last.</summary>
    public ValueTask DisposeAsync() => new(_disposal.StartAsync());

    /// <summary>Listens, once an earlier process of this member has let go of the port.</summary>
    private async Task<IConnectionListener> BindAsync(EndPoint address, CancellationToken cancellationToken)
    {
        var failure = new ListenFailure(_options, _dialler, _timeProvider);
        var started = _timeProvider.GetTimestamp();

        // One that is about to close its listener answers nobody.
        var patience = _options.EarlierProcessTimeout < ClosingTimeout ? _options.EarlierProcessTimeout : ClosingTimeout;
        while (true)
        {
            try
            {
                return await _network.BindAsync(address, cancellationToken);
            }
            catch (SocketException error)
            {
                if (error.SocketErrorCode != SocketError.AddressAlreadyInUse || _timeProvider.GetElapsedTime(started) >= patience)
                {
                    throw await failure.ExplainAsync(error, address, cancellationToken);
                }
            }

            if (patience < _options.EarlierProcessTimeout && await failure.IsEarlierProcessAsync(address, cancellationToken))
            {
                patience = _options.EarlierProcessTimeout;
                _logger.WaitsForEarlierProcess(
                    $"port {ClusterPortOptions.Show(address)}", $"member '{_options.Self}'", patience.TotalSeconds);
            }

            await Task.Delay(BindInterval, _timeProvider, cancellationToken);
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
        var whom = member == HandshakeRequest.AnyMember ? $"The member at {ClusterPortOptions.Show(address)}" : $"Member '{member}' at {address}";
        try
        {
            return await OpenAsync(kind, member, address, connected, ended.Token);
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
        var connection = await _dialler.OpenAsync(kind, member, address, cancellationToken);
        try
        {
            connected?.Invoke();
            var answer = await _dialler.ReadAnswerAsync(
                connection, connection.Transport.Input, kind, member, cancellationToken);
            return await _sessions.CreateAsync(connection, answer.Identity, kind);
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    private async Task<IFrameChannel> DialSelfAsync()
    {
        var (dialled, accepted) = await _sessions.CreateLocalPairAsync();
        if (_streams.TryTake(accepted))
        {
            return dialled;
        }

        await dialled.DisposeAsync();
        throw new IOException("The cluster port is closed.");
    }

    private async Task CloseStreamsAsync()
    {
        _streams.Stop();
        await _sessions.CloseAllAsync();
        await _streams.CloseAsync();
    }

    private async Task DisposeOnceAsync()
    {
        await CloseSessionsAsync();
        await _dialler.CloseAsync();
        await _streams.CloseIdleAsync();
        if (_listener is not null)
        {
            await _listener.DisposeAsync();
            _logger.ListenerClosed(_options.Self);
        }
    }

    private async Task ForwardFailureAsync(Task<Exception> failed) => _listenerFailed.TrySetResult(await failed);
}
