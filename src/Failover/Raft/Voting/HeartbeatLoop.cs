using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Sends heartbeats twice per lower election timeout while this member leads, and starts campaigns when they are due. It uses a dedicated
/// thread, so that neither thread pool starvation nor a slow driver makes a coordinator appear lost. It resigns if the driver or the disk
/// hangs, or if no majority responds (docs/design/raft.md).
/// </summary>
internal sealed class HeartbeatLoop(
    RaftNode node,
    ElectionTimer timer,
    ConsensusSettings settings,
    FatalError failure,
    HangWatch driver,
    HangWatch disk,
    Func<bool> isReachable,
    ILogger logger) : IAsyncDisposable
{
    private readonly AutoResetEvent _wake = new(initialState: false);
    private Thread? _thread;
    private Task _resignation = Task.CompletedTask;
    private Task _report = Task.CompletedTask;
    private volatile bool _isClosing;

    public void Start()
    {
        node.StateChanged += Wake;
        _thread = new Thread(Run) { IsBackground = true, Name = "Failover heartbeats", Priority = ThreadPriority.AboveNormal };
        _thread.Start();
    }

    /// <summary>Wakes the thread, because its next action may now be due sooner.</summary>
    public void Wake() => _wake.Set();

    public async ValueTask DisposeAsync()
    {
        node.StateChanged -= Wake;
        _isClosing = true;
        _wake.Set();
        await Task.Run(_thread!.Join).ConfigureAwait(false);

        // The event is not disposed: a late message may still set it.
    }

    private void Run()
    {
        while (!_isClosing)
        {
            var wait = failure.HasOccurred || settings.Members.Count == 1 ? Timeout.InfiniteTimeSpan : node.Leads ? Lead() : Follow();
            _wake.WaitOne(wait == Timeout.InfiniteTimeSpan ? Timeout.Infinite : (int)Math.Ceiling(wait.TotalMilliseconds));
        }
    }

    /// <returns>The delay until the next check.</returns>
    private TimeSpan Lead()
    {
        // Replicate all entries before resigning. Otherwise only this member could be elected.
        var isDriverHung = driver.IsHung() && node.Log.IsCommitted;
        var isDiskHung = disk.IsHung();
        var isUnreachable = !isReachable() && node.Log.IsCommitted;
        var isQuorumLost = node.Log.Progress is { } progress && timer.Timeouts.IsQuorumLost(progress.TimeSinceQuorum);
        if (isDriverHung || isDiskHung || isUnreachable || isQuorumLost)
        {
            if (_resignation.IsCompleted)
            {
                _resignation = ResignAsync(isDriverHung ? driver.BusyFor : null, isDiskHung ? disk.BusyFor : null);
            }
        }
        else
        {
            node.SendHeartbeats();
        }

        return settings.Timing.HeartbeatInterval;
    }

    /// <returns>The maximum delay until the next check.</returns>
    private TimeSpan Follow()
    {
        var left = timer.UntilCampaign;
        if (left > TimeSpan.Zero)
        {
            return left;
        }

        // A member with a blocked driver lets the others campaign first, and campaigns only if none of them is elected.
        var haveOthersCampaigned = left < -(settings.Timing.LowerElectionTimeout + settings.Timing.UpperElectionTimeout);
        if (!disk.IsHung() && (!driver.IsHung() || haveOthersCampaigned))
        {
            node.Campaign();
        }

        return settings.Timing.HeartbeatInterval;
    }

    private async Task ResignAsync(TimeSpan? driverBusyFor, TimeSpan? diskBusyFor)
    {
        try
        {
            var hasResigned = await Task.Run(async () => await node.ResignLocallyAsync(CancellationToken.None).ConfigureAwait(false))
                .ConfigureAwait(false);
            if (hasResigned && _report.IsCompleted)
            {
                // Not awaited, and at most one at a time, because the logger may be what hangs.
                _report = Task.Run(() => Report(driverBusyFor, diskBusyFor));
            }
        }
        catch (Exception)
        {
            // The node is being closed, or has failed, which RaftHealth reports.
        }
    }

    private void Report(TimeSpan? driverBusyFor, TimeSpan? diskBusyFor)
    {
        if (driverBusyFor is { } driverTime)
        {
            logger.GaveUpHung(driverTime);
        }
        else if (diskBusyFor is { } diskTime)
        {
            logger.GaveUpOnDisk(settings.DataDirectory, diskTime);
        }
    }
}
