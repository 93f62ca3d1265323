using System.Diagnostics;
using System.Runtime.CompilerServices;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Leases;
using Failover.Membership;
using Failover.Transport;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Simulates a failover once, soon after this process joins its cluster. Otherwise the JIT would compile that code during a vacancy, which
/// takes several times as long as the failover itself (docs/design/warm-up.md).
/// </summary>
internal sealed class WarmUpService(
    ClusterSettings settings,
    IClusterNetwork network,
    CurrentLease lease,
    LeaseWatchdog watchdog,
    ClusterFeed feed,
    GuardedLoggerFactory loggers) : BackgroundService
{
    /// <summary>
    /// The polling interval while waiting for a session and an idle log. By then the cluster has started, and the CPU is less busy.
    /// </summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The warm-up normally takes a second or two. If it takes this long, the CPU is needed for other work.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.WarmUpService);

    /// <summary>Static, because compiled code is shared by all hosts in the process.</summary>
    private static int IsDone;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var isAlone = settings.InitialVoters is { HasVote: true, Members.Count: 1 };
        if (!RuntimeFeature.IsDynamicCodeCompiled || !settings.WarmUp || isAlone || network is not TcpClusterNetwork || Debugger.IsAttached)
        {
            return;
        }

        using var done = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        var index = feed.State.Index;
        await new SupervisedLoop("warm-up", PollAsync, TimeProvider.System, _logger) { Interval = () => PollInterval }
            .RunAsync(done.Token).ConfigureAwait(false);

        async Task PollAsync(CancellationToken cancellationToken)
        {
            var previous = index;
            index = feed.State.Index;
            if (lease.Value is { } session && index == previous)
            {
                await TryOnceAsync(session, cancellationToken).ConfigureAwait(false);
                await done.CancelAsync().ConfigureAwait(false);
            }
        }
    }

    private async Task TryOnceAsync(SessionLease session, CancellationToken stoppingToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        try
        {
            if (Interlocked.Exchange(ref IsDone, 1) == 0)
            {
                limit.CancelAfter(Limit);
                await new WarmUpGuard(CpuQuota.OfProcess, settings.Timing, watchdog, _logger).RunAsync(session, WarmUpAsync, limit.Token)
                    .ConfigureAwait(false);
            }
        }
#pragma warning disable CA1031 // Not retried, because the only consequence is that the next failover takes a few milliseconds longer.
        catch (Exception error)
#pragma warning restore CA1031
        {
            if (!stoppingToken.IsCancellationRequested)
            {
                _logger.NotWarmedUp(error);
            }
        }
    }

    private static async Task WarmUpAsync(CancellationToken cancellationToken)
    {
        var cluster = new WarmUpCluster();
        await using var clusterDisposal = cluster.ConfigureAwait(false);
        await cluster.RunAsync(cancellationToken).ConfigureAwait(false);
    }
}
