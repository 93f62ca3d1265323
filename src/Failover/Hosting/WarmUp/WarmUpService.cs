using System.Diagnostics;
using System.Runtime.CompilerServices;
using Failover.Diagnostics;
using Failover.Transport;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Lets this process go through a failover once, soon after it has joined its cluster. Otherwise it would compile that code while nobody leads,
/// which takes several times as long as the failover itself (docs/design/warm-up.md).
/// </summary>
internal sealed class WarmUpService(
    ClusterSettings settings,
    FailoverRegistrations registrations,
    IClusterNetwork network,
    CurrentLease lease,
    ClusterFeed feed,
    ILogger<WarmUpService> logger) : BackgroundService
{
    /// <summary>
    /// How long it waits, again and again, until this member has a session and nothing is written to the log: then the cluster has started,
    /// and others need the processor less.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>It takes a second or two. Where it takes this long the processor has more important things to do.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>What is compiled is so for all hosts of the process.</summary>
    private static int IsDone;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var isAlone = settings.Members.Count == 1 && !settings.IsJoined;
        if (!RuntimeFeature.IsDynamicCodeCompiled || !settings.WarmUp || isAlone || network is not TcpClusterNetwork || Debugger.IsAttached)
        {
            return;
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        try
        {
            long index;
            do
            {
                index = feed.State.Index;
                await Task.Delay(Patience, TimeProvider.System, stoppingToken);
            }
            while (lease.Value is null || feed.State.Index != index);

            if (Interlocked.Exchange(ref IsDone, 1) == 0)
            {
                limit.CancelAfter(Limit);
                await using (var cluster = new WarmUpCluster())
                {
                    await cluster.RunAsync(limit.Token);
                }

                // Afterwards, or that cluster would use them up.
                TieredCompilationPause.Shared.Prepare();
            }

            foreach (var service in registrations.LeaderServices.Select(use => use.Job).Distinct())
            {
                LeaderServiceCompiler.Compile(service);
            }
        }
#pragma warning disable CA1031 // The next failover takes some more milliseconds, and nothing else comes of it.
        catch (Exception error)
#pragma warning restore CA1031
        {
            if (!stoppingToken.IsCancellationRequested)
            {
                logger.NotWarmedUp(error);
            }
        }
    }
}
