using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Sends heartbeats twice per lower election timeout while this member leads, and starts campaigns when they are due. It uses a dedicated
/// thread, so that neither thread pool starvation nor a slow driver makes a coordinator appear lost. It resigns if the driver or the disk
/// hangs, or if no majority responds (docs/design/raft.md).
/// </summary>
internal sealed class HeartbeatLoop : IAsyncDisposable
{
    private readonly RaftNode _node;
    private readonly ElectionTimer _timer;
    private readonly ConsensusSettings _settings;
    private readonly FatalError _failure;
    private readonly HangWatch _driver;
    private readonly HangWatch _disk;
    private readonly Func<bool> _isReachable;
    private readonly ILogger _logger;
    private readonly AutoResetEvent _wake = new(initialState: false);
    private readonly Thread _thread;
    private Task _resignation = Task.CompletedTask;
    private Task _report = Task.CompletedTask;
    private volatile bool _isClosing;

    /// <summary>Starts the thread.</summary>
    public HeartbeatLoop(
        RaftNode node,
        ElectionTimer timer,
        ConsensusSettings settings,
        FatalError failure,
        HangWatch driver,
        HangWatch disk,
        Func<bool> isReachable,
        ILogger logger)
    {
        _node = node;
        _timer = timer;
        _settings = settings;
        _failure = failure;
        _driver = driver;
        _disk = disk;
        _isReachable = isReachable;
        _logger = logger;
        _node.StateChanged += Wake;
        _thread = new Thread(Run) { IsBackground = true, Name = "Failover heartbeats", Priority = ThreadPriority.AboveNormal };
        _thread.Start();
    }

    /// <summary>Wakes the thread, because its next action may now be due sooner.</summary>
    public void Wake() => _wake.Set();

    public async ValueTask DisposeAsync()
    {
        _node.StateChanged -= Wake;
        _isClosing = true;
        _wake.Set();
        await Task.Run(_thread.Join).ConfigureAwait(false);

        // The event is not disposed: a late message may still set it.
    }

    private void Run()
    {
        while (!_isClosing)
        {
            var wait = _failure.HasOccurred || _settings.Members.Count == 1 ? Timeout.InfiniteTimeSpan : _node.Leads ? Lead() : Follow();
            _wake.WaitOne(wait == Timeout.InfiniteTimeSpan ? Timeout.Infinite : (int)Math.Ceiling(wait.TotalMilliseconds));
        }
    }

    /// <returns>The delay until the next check.</returns>
    private TimeSpan Lead()
    {
        // Replicate all entries before resigning. Otherwise only this member could be elected.
        var isDriverHung = _driver.IsHung() && _node.Log.IsCommitted;
        var isDiskHung = _disk.IsHung();
        var isUnreachable = !_isReachable() && _node.Log.IsCommitted;
        var isQuorumLost = _node.Log.Progress is { } progress && _timer.Timeouts.IsQuorumLost(progress.TimeSinceQuorum);
        if (isDriverHung || isDiskHung || isUnreachable || isQuorumLost)
        {
            if (_resignation.IsCompleted)
            {
                _resignation = ResignAsync(isDriverHung ? _driver.BusyFor : null, isDiskHung ? _disk.BusyFor : null);
            }
        }
        else
        {
            _node.SendHeartbeats();
        }

        return _settings.Timing.HeartbeatInterval;
    }

    /// <returns>The maximum delay until the next check.</returns>
    private TimeSpan Follow()
    {
        var left = _timer.UntilCampaign;
        if (left > TimeSpan.Zero)
        {
            return left;
        }

        // A member with a blocked driver lets the others campaign first, and campaigns only if none of them is elected.
        var haveOthersCampaigned = left < -(_settings.Timing.LowerElectionTimeout + _settings.Timing.UpperElectionTimeout);
        if (!_disk.IsHung() && (!_driver.IsHung() || haveOthersCampaigned))
        {
            _node.Campaign();
        }

        return _settings.Timing.HeartbeatInterval;
    }

    private async Task ResignAsync(TimeSpan? driverBusyFor, TimeSpan? diskBusyFor)
    {
        try
        {
            var hasResigned = await Task.Run(async () => await _node.ResignLocallyAsync(CancellationToken.None).ConfigureAwait(false))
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
        if (driverBusyFor is { } driver)
        {
            _logger.GaveUpHung(driver);
        }
        else if (diskBusyFor is { } disk)
        {
            _logger.GaveUpOnDisk(_settings.DataDirectory, disk);
        }
    }
}
