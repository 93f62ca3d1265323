using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>The runtime of a non-voting member: the same driver as a voter's, over a log that it follows but does not store.</summary>
internal sealed class JoinedRuntime : IMemberRuntime
{
    private readonly ClusterPort _port;
    private readonly NonVoterLog _log;
    private readonly BackgroundLoop _reports;

    public JoinedRuntime(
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
        var process = Guid.NewGuid();
        var certificates = settings.LoadCertificates(voters, timeProvider, loggers.CreateLogger(LogCategories.CertificateStore));
        metrics.Certificates = certificates;
        var epochs = new NullEpochRegistry();
        _port = new ClusterPort(
            settings.ToPortOptions(voters, process, certificates, timeProvider),
            network,
            () => 0,
            epochs,
            timeProvider,
            loggers.CreateLogger(LogCategories.ClusterPort));
        Driver = new MemberDriver(
            settings.ToDriverSettings(voters, process),
            _port,
            timeProvider,
            watchdog,
            lease,
            metrics,
            feed,
            policies,
            loggers.CreateLogger(LogCategories.MemberDriver));
        Driver.StateMachine.HistoryEntered = _port.Options.History.Enter;
        _log = new NonVoterLog(
            voters,
            new VoterConnector(voters, network, _port.DialStateAsync, settings.Timing.Lease, timeProvider),
            Driver.StateMachine,
            Driver,
            _port.Options.History,
            state: null,
            settings.Timing.Lease,
            timeProvider,
            loggers.CreateLogger(LogCategories.NonVoterLog));
        var reporter = new FollowReporter(
            () => _log,
            () => lease.Value is not null,
            voters,
            _port.ProbeAsync,
            feed,
            timeProvider,
            loggers.CreateLogger(LogCategories.NonVoterLog));
        var trial = new CertificateTrial(
            _port.Options, network, epochs, _port.Peers, settings.ToMemberNames(voters), settings.Tls?.Mode ?? TlsMode.Required,
            timeProvider);
        _reports = BackgroundLoop.EverySecond(
            async token =>
            {
                await reporter.CheckAsync(token).ConfigureAwait(false);
                if (certificates is not null)
                {
                    await certificates.RefreshWhenDueAsync(trial.FindRefusalAsync, token).ConfigureAwait(false);
                }
            },
            timeProvider);
    }

    public MemberDriver Driver { get; }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        Driver.Start(_log);
        try
        {
            await _port.StartAsync(cancellationToken).ConfigureAwait(false);
            await _log.StartAsync(cancellationToken).ConfigureAwait(false);
        }
        catch
        {
            await DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async Task CloseAsync()
    {
        await _reports.DisposeAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
        await _port.CloseSessionsAsync().ConfigureAwait(false);
        await Driver.CloseAsync().ConfigureAwait(false);
    }

    /// <summary>Closes everything, the listener last (rule 6). Call it only when no leader service is running in this process.</summary>
    public async ValueTask DisposeAsync()
    {
        await CloseAsync().ConfigureAwait(false);
        await _port.DisposeAsync().ConfigureAwait(false);
    }
}
