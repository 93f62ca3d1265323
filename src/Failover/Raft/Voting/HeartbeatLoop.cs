using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Sends heartbeats twice per lower election timeout while this member leads, and starts campaigns when they are due. It uses a dedicated
/// thread, so that neither thread pool starvation nor a slow driver makes a coordinator appear lost. It resigns if the driver or the disk
/// hangs, if it needs the thread pool while that is starved, or if no majority responds (docs/design/raft.md).
/// </summary>
internal sealed class HeartbeatLoop(
    RaftNode node,
    ElectionTimer timer,
    ConsensusSettings settings,
    FatalError failure,
    HangWatch driver,
    HangWatch disk,
    HangWatch threadPool,
    Func<bool> isReachable,
    QueuedLogger logger,
    TimeProvider time) : IAsyncDisposable
{
    private readonly AutoResetEvent _wake = new(initialState: false);
    private Thread? _thread;
    private Task _resignation = Task.CompletedTask;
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
        try
        {
            RunUntilClosed();
        }
        catch (Exception error)
        {
            // An exception that leaves a thread would end the application's process.
            failure.Report(error);
        }
    }

    private void RunUntilClosed()
    {
        while (!_isClosing)
        {
            var wait = Act();
            var began = time.GetTimestamp();
            _wake.WaitOne(wait == Timeout.InfiniteTimeSpan ? Timeout.Infinite : (int)Math.Ceiling(wait.TotalMilliseconds));
            if (time.GetElapsedTime(began) > wait + settings.Timing.HeartbeatInterval)
            {
                timer.OnPaused();
            }
        }
    }

    /// <returns>The delay until the next check.</returns>
    private TimeSpan Act()
    {
        if (failure.HasOccurred || settings.Members.Count == 1)
        {
            return Timeout.InfiniteTimeSpan;
        }

        if (node.Leads)
        {
            Lead();
            return settings.Timing.HeartbeatInterval;
        }

        node.IsStarved = false;
        return Follow();
    }

    private void Lead()
    {
        var reason = WhyResign();
        node.IsStarved = reason == ResignationReason.ThreadPoolStarved;
        if (reason == ResignationReason.DriverStalled)
        {
            // Each successor must repeat a long decision, and would also resign before it could propose the result.
            driver.BackOff();
        }

        if (reason is null)
        {
            node.SendHeartbeats();
        }
        else if (_resignation.IsCompleted)
        {
            _resignation = ResignAsync(reason.Value);
        }
    }

    private ResignationReason? WhyResign()
    {
        // Each of these measures the time between its calls, so all are called before any decision.
        var isDriverHung = driver.IsHung();
        var isDiskHung = disk.IsHung();
        var isStarved = threadPool.IsHung();
        var silence = node.Log.Progress?.CountSilence(settings.Timing.HeartbeatInterval) ?? TimeSpan.Zero;

        // A member that can still replicate its entries does so before it resigns. Otherwise only this member could be elected.
        if (isDriverHung && node.Log.IsCommitted)
        {
            return ResignationReason.DriverStalled;
        }

        if (isDiskHung)
        {
            return ResignationReason.DiskStalled;
        }

        if (isStarved)
        {
            return ResignationReason.ThreadPoolStarved;
        }

        if (timer.Timeouts.IsQuorumLost(silence))
        {
            return ResignationReason.NoMajority;
        }

        if (isReachable() || !node.Log.IsCommitted)
        {
            return null;
        }

        // A starved member accepts no connections, although its address is correct.
        return threadPool.BusyFor >= settings.Timing.LowerElectionTimeout
            ? ResignationReason.ThreadPoolStarved
            : ResignationReason.Unreachable;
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

    private async Task ResignAsync(ResignationReason reason)
    {
        var busyFor = reason == ResignationReason.DriverStalled ? driver.BusyFor : disk.BusyFor;
        try
        {
            var hasResigned = await Task
                .Run(async () => await node.ResignLocallyAsync(reason, CancellationToken.None).ConfigureAwait(false)).ConfigureAwait(false);
            if (hasResigned && reason == ResignationReason.DriverStalled)
            {
                logger.Post(LogLevel.Warning, (log, _) => log.GaveUpHung(busyFor));
            }
            else if (hasResigned && reason == ResignationReason.DiskStalled)
            {
                logger.Post(LogLevel.Warning, (log, _) => log.GaveUpOnDisk(settings.DataDirectory, busyFor));
            }
            else if (reason == ResignationReason.ThreadPoolStarved)
            {
                // Also if a successor was elected before the resignation could run, which is the usual case.
                logger.Post(LogLevel.Warning, (log, _) => log.ResignedWhileStarved());
            }
        }
        catch (Exception error)
        {
            // The node is being closed, or has failed, which RaftHealth reports.
            logger.Post(LogLevel.Error, (log, _) => log.LogIfUnexpected(error));
        }
    }
}
