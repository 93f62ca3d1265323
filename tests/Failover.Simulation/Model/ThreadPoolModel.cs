namespace Failover.Simulation.Model;

/// <summary>
/// A process's thread pool, and the product's <c>ThreadPoolMonitor</c>. Renewals and heartbeats continue while the pool is starved, but
/// connections, probes, votes, entries and the application wait.
/// </summary>
internal sealed class ThreadPoolModel(MemberProcess process)
{
    /// <summary>The default <c>MaxThreadPoolDelay</c>, as a multiple of the default lease.</summary>
    private const int MaxDelayInLeases = 5;

    private readonly Queue<Action> _waiting = [];
    private int _spikes;

    /// <summary>When the waiting probe was queued, or null if none is waiting.</summary>
    private TimeSpan? _probeQueuedAt;

    private (TimeSpan QueuedAt, TimeSpan Delay)? _completedProbe;

    /// <summary>Since when this member, as the Raft leader, has needed the starved pool; or null.</summary>
    private TimeSpan? _neededSince;

    public bool IsStarved => _spikes > 0;

    /// <summary>Whether the member must send no renewals and open no session.</summary>
    public bool IsStarvedTooLong => ProbeDelay > MaxDelayInLeases * process.Lease;

    /// <summary>Whether an entry that this member proposed is waiting for the pool.</summary>
    public bool HoldsProposal { get; set; }

    private TimeSpan ProbeDelay => process.Now - _probeQueuedAt ?? TimeSpan.Zero;

    /// <summary>Runs no work for a time, in microseconds. Overlapping spikes end independently.</summary>
    public void Starve(long duration)
    {
        _spikes++;
        process.World.Trace.Line($"{process.Host.Member}: thread pool is starved");
        process.World.Scheduler.After(duration, () => process.Run(EndSpike));
    }

    /// <summary>Runs work at once, or when the starvation has ended.</summary>
    public void Run(Action work)
    {
        if (IsStarved)
        {
            _waiting.Enqueue(work);
        }
        else
        {
            work();
        }
    }

    /// <summary>Queues a probe, unless one is waiting or the last is less than half a lease old.</summary>
    public void ProbeIfDue()
    {
        if (_probeQueuedAt is null && (_completedProbe is not { } last || process.Now - last.QueuedAt >= process.Lease / 2))
        {
            _probeQueuedAt = process.Now;
            Run(() => (_completedProbe, _probeQueuedAt) = ((_probeQueuedAt!.Value, ProbeDelay), null));
        }
    }

    public ThreadPoolReport CreateReport()
    {
        var (queuedAt, delay) = _completedProbe ?? (_probeQueuedAt ?? process.Now, TimeSpan.Zero);
        return new ThreadPoolReport(
            (int)Math.Max(delay.TotalMilliseconds, ProbeDelay.TotalMilliseconds), (int)(process.Now - queuedAt).TotalMilliseconds);
    }

    /// <summary>Whether this Raft leader has needed its starved pool for too long. Call it for every heartbeat.</summary>
    public bool MustResign()
    {
        if (!IsStarved)
        {
            return false;
        }

        var needsSuccessor = process.Coordinator.NeedsSuccessor(CreateReport(), HasRaftChannel, process.Now);
        var isNeeded = needsSuccessor || HoldsProposal || !process.Coordinator.IsLeading;
        _neededSince = isNeeded ? _neededSince ?? process.Now : null;
        var mustResign = process.Now - _neededSince >= (needsSuccessor ? 1 : 2) * Timing.Default.UpperElectionTimeout;
        if (mustResign)
        {
            process.World.Coverage.Mark($"starved coordinator resigned for {(needsSuccessor ? "a closed channel" : "an entry")}");
        }

        return mustResign;
    }

    private bool HasRaftChannel(string voter) =>
        process.World.AllHosts.FirstOrDefault(host => host.Member == voter) is { Process: not null } other
        && process.World.Network.Reaches(other.Id, process.Host.Id);

    private void EndSpike()
    {
        if (--_spikes > 0)
        {
            return;
        }

        process.World.Trace.Line($"{process.Host.Member}: thread pool recovers");
        _neededSince = null;
        while (process.IsAlive && _waiting.TryDequeue(out var work))
        {
            work();
        }
    }
}
