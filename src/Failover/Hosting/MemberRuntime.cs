using System.Net;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Elections;
using Failover.Leases;
using Failover.Membership;
using Failover.Raft;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>The runtime of a member with a data directory. It is a voter, unless it has not been added yet or was removed.</summary>
internal sealed class MemberRuntime : IMemberRuntime
{
    private readonly ClusterSettings _settings;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly FailoverMetrics _metrics;
    private readonly EpochRegistry _epochs;
    private readonly ClusterPort _port;
    private readonly ReconfigurableLog _log;
    private readonly DiskWatch _disk;
    private readonly BackgroundLoop _reports;
    private readonly StateServer _states;
    private readonly FormerVoterProbe _formerVoters;
    private readonly VoterLocator _locator;
    private readonly FormerHostFile? _formerHosts;
    private BackgroundLoop? _formerVoterProbes;

    public MemberRuntime(
        ClusterSettings settings,
        CurrentVoters voters,
        IClusterNetwork network,
        LeaseWatchdog watchdog,
        CurrentLease lease,
        FailoverMetrics metrics,
        ClusterFeed feed,
        PromotionPolicyInvoker policies,
        TimeProvider timeProvider,
        ILoggerFactory loggerFactory)
    {
        var loggers = new ThrottledLoggerFactory(loggerFactory, timeProvider);
        _settings = settings;
        _timeProvider = timeProvider;
        _metrics = metrics;
        _logger = loggers.CreateLogger(LogCategories.MemberRuntime);
        var process = Guid.NewGuid();
        _epochs = new EpochRegistry(timeProvider, loggers.CreateLogger(LogCategories.EpochRegistry))
        {
            Senders = new SenderCheck((member, cancellationToken) => _port!.ProbeAsync(member, cancellationToken)),
            ListsMayDiffer = network.ListsMayDiffer,
            FindGeneration = () => voters.Value.Generation,
        };
        var certificates = settings.LoadCertificates(voters, timeProvider, loggers.CreateLogger(LogCategories.CertificateStore));
        _metrics.Certificates = certificates;
        _port = new ClusterPort(
            settings.ToPortOptions(voters, process, certificates, timeProvider) with
            {
                FindFormat = () => Driver!.StateMachine.State.Format,
            },
            network,
            () => _log!.RaftTerm,
            _epochs,
            timeProvider,
            loggers.CreateLogger(LogCategories.ClusterPort))
        {
            LaterListSeen = address => _log!.OnLaterListSeen(address),
        };
        Driver = new MemberDriver(
            settings.ToDriverSettings(voters, process) with { ProbeAddresses = new AddressProber(_port, network, timeProvider).ProbeAsync },
            _port,
            timeProvider,
            watchdog,
            lease,
            metrics,
            feed,
            policies,
            loggers.CreateLogger(LogCategories.MemberDriver));
        var history = _port.Options.History;
        var recoveries = new RecoveryStore(settings.DataDirectory);
        Driver.StateMachine.HistoryEntered = history.Enter;
        _formerVoters = new FormerVoterProbe(recoveries, voters, _port.DialStateAsync, timeProvider);
        _disk = new DiskWatch(settings.DataDirectory, timeProvider, loggers.CreateLogger(LogCategories.DiskWatch));
        _log = new ReconfigurableLog(
            settings, voters, Driver.StateMachine, history, Driver, timeProvider,
            loggers.CreateLogger(LogCategories.ReconfigurableLog))
        {
            CreateOwn = (consensus, machine) => new RaftLog(
                consensus, machine, Driver, _port, _port.ProbeAsync, _epochs, loggers.CreateLogger(LogCategories.RaftLog), timeProvider)
            {
                Disk = _disk,
            },
            CreateFollowed = (machine, state) => new NonVoterLog(
                voters,
                new VoterConnector(voters, network, _port.DialStateAsync, settings.Timing.Lease, timeProvider),
                machine,
                Driver,
                history,
                state,
                settings.Timing.Lease,
                timeProvider,
                loggers.CreateLogger(LogCategories.NonVoterLog)),
            CatchUp = new CatchUp(
                settings, voters, process, history, Driver.StateMachine, _port.DialStateAsync, timeProvider,
                loggers.CreateLogger(LogCategories.ReconfigurableLog)),
            Recovery = new Recovery(recoveries, new PresenceProbe(network, timeProvider), timeProvider),
            EndSession = Driver.EndSession,
            Abandoned = abandonment =>
            {
                feed.Abandonment = abandonment.Describe(settings.Self);
                feed.Signal();
            },
        };
        var trial = new CertificateTrial(
            _port.Options, network, _epochs, _port.Peers, settings.ToMemberNames(voters), settings.Tls?.Mode ?? TlsMode.Required,
            timeProvider)
        {
            Joined = () => FindJoined(feed.State),
        };
        _states = new StateServer(Driver.StateMachine.Recent!, feed, voters, history, timeProvider);
        _locator = new VoterLocator(voters, _port, network, feed, timeProvider, _logger);
        _formerHosts = settings.Tls is null ? null : new FormerHostFile(settings.DataDirectory, voters);
        _reports = CreateReports(lease, feed, certificates, trial, timeProvider, loggers.CreateLogger(LogCategories.ClusterPort));
    }

    public MemberDriver Driver { get; }

    /// <summary>Opens the data directory and the port, and joins the cluster, without waiting for other members.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // Start the loop first, because the log replays its entries into the inbox.
        Driver.Start(_log);
        try
        {
            await PreviousProcess.WaitForDirectoryAsync(_settings, _timeProvider, _logger, cancellationToken).ConfigureAwait(false);
            _formerHosts?.Load();
            _log.Open();
            await _port.StartAsync(cancellationToken).ConfigureAwait(false);
            await _log.StartAsync(cancellationToken).ConfigureAwait(false);
            _ = _states.RunAsync(_port.AcceptedFollowers);
            _formerVoterProbes = new BackgroundLoop(_formerVoters.RunAsync);
            _metrics.LogSize = MeasureLog;
        }
        catch
        {
            await DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Closes everything but the listener.</summary>
    public async Task CloseAsync()
    {
        try
        {
            // Resigning notifies the other voters, which elect a coordinator at once (docs/design/raft.md).
            await _log.ResignAsync(CancellationToken.None).ConfigureAwait(false);
            await Driver.SettleAsync().ConfigureAwait(false);
        }
        catch (Exception error) when (error is OperationCanceledException or InvalidOperationException)
        {
            // The log may already have stopped.
        }

        await _reports.DisposeAsync().ConfigureAwait(false);
        if (Interlocked.Exchange(ref _formerVoterProbes, null) is { } probes)
        {
            await probes.DisposeAsync().ConfigureAwait(false);
        }

        await _disk.DisposeAsync().ConfigureAwait(false);
        await _port.CloseSessionsAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
        await Driver.CloseAsync().ConfigureAwait(false);
    }

    /// <summary>Closes everything, the listener last (rule 6). Call it only when no leader service is running in this process.</summary>
    public async ValueTask DisposeAsync()
    {
        await CloseAsync().ConfigureAwait(false);
        await _port.DisposeAsync().ConfigureAwait(false);
    }

    private IEnumerable<KeyValuePair<string, EndPoint>> FindJoined(ClusterState state)
    {
        foreach (var member in state.Members.Values)
        {
            if (member.Session is { IsJoined: true } session
                && member.Name != _settings.Self
                && IPEndPoint.TryParse(session.EndPoint ?? "", out var address))
            {
                yield return KeyValuePair.Create<string, EndPoint>(member.Name, address);
            }
        }
    }

    private long MeasureLog()
    {
        try
        {
            return new DirectoryInfo(_settings.DataDirectory).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
        }
        catch (IOException)
        {
            // A file was replaced during the enumeration. The next metrics collection sees the new one.
            return 0;
        }
    }

    private BackgroundLoop CreateReports(
        CurrentLease lease,
        ClusterFeed feed,
        CertificateStore? certificates,
        CertificateTrial trial,
        TimeProvider timeProvider,
        ILogger logger)
    {
        var options = _port.Options;
        var patience = TimeSpan.FromSeconds(Math.Max(10, 2 * _settings.Timing.Lease.TotalSeconds));
        var joining = new JoinReporter(
            options,
            () => feed.Coordinator,
            () => lease.Value is not null,
            _port.Survey.AskAllAsync,
            () => _disk.Problem,
            patience,
            timeProvider,
            logger)
        {
            Awaited = () => _epochs.Awaited,
        };
        var outages = new OutageWatch(() => lease.Value is not null, _port.Survey.AskAllAsync, feed)
        {
            Awaited = () => _epochs.Awaited,
        };
        var following = new FollowReporter(
            () => _log.Followed, () => lease.Value is not null, options.Voters, _port.ProbeAsync, feed, timeProvider, logger);
        var applications = new ApplicationReporter(
            options, _port.Peers, () => feed.State.Elections.Values.Select(election => election.Candidates.Keys), logger);
        return BackgroundLoop.EverySecond(
            async token =>
            {
                applications.Check();
                _disk.Look(isAlone: lease.Value is null);
                if (certificates is not null)
                {
                    await certificates.RefreshWhenDueAsync(trial.FindRefusalAsync, token).ConfigureAwait(false);
                }

                if (!options.Voters.Value.HasVote)
                {
                    await following.CheckAsync(token).ConfigureAwait(false);
                    return;
                }

                _formerHosts?.Save();
                if (feed.Abandonment is null)
                {
                    await _locator.CheckAsync(token).ConfigureAwait(false);
                    await joining.CheckAsync(token).ConfigureAwait(false);
                    await outages.CheckAsync(token).ConfigureAwait(false);
                }
            },
            timeProvider);
    }
}
