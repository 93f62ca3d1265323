using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Runs the <see cref="ElectionSchedule"/> on a clock and under a lock. Thread-safe.</summary>
internal sealed class ElectionTimer(Timing timing, ElectionBackoff backoff, Func<TimeSpan> flushTime, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly ElectionSchedule _schedule = new(timing, TimeSpan.Zero, Random.Shared.NextDouble);

    public Func<bool> MayHaveSlowerLeader { get; init; } = static () => false;

    public ElectionTimeouts Timeouts => new(timing, backoff.Factor, flushTime(), MayHaveSlowerLeader());

    public TimeSpan VoteTimeout => Timeouts.Vote(IsLeaderGone);

    public bool HasLiveLeader => Locked(Timeouts, static (schedule, timeouts, now) => schedule.HasLiveLeader(now, timeouts));

    public TimeSpan UntilCampaign => Locked(Timeouts, static (schedule, timeouts, now) => schedule.UntilCampaign(now, timeouts));

    public TimeSpan Delay => Locked(Timeouts, static (schedule, timeouts, _) => schedule.Delay(timeouts));

    public bool IsLeaderGone => Locked(0, static (schedule, _, _) => schedule.IsLeaderGone);

    public long Version => Locked(0, static (schedule, _, _) => schedule.Version);

    private TimeSpan Now => time.GetElapsedTime(_start);

    public bool Replaces(long raftTerm) => Locked(raftTerm, static (schedule, term, now) => schedule.Replaces(term, now));

    public bool OnLeaderMessage(long raftTerm) => Locked(raftTerm, static (schedule, term, now) => schedule.OnLeaderMessage(term, now));

    public void OnElected() => Update(static (schedule, now) => schedule.OnElected(now));

    public void OnPaused()
    {
        var timeouts = Timeouts;
        Update((schedule, now) => schedule.OnPaused(now, timeouts));
    }

    public void OnVoted() => Update(static (schedule, now) => schedule.OnVoted(now));

    public void OnResigned() => Update(static (schedule, now) => schedule.OnResigned(now));

    public void OnCampaignEnded(long version) => Update((schedule, now) => schedule.OnCampaignEnded(version, now));

    public bool OnLeaderLost(long raftTerm, int rank) => Locked(0, (schedule, _, now) => schedule.OnLeaderLost(raftTerm, rank, now));

    private void Update(Action<ElectionSchedule, TimeSpan> update)
    {
        using var scope = _lock.EnterScope();
        update(_schedule, Now);
    }

    /// <summary>Takes the argument separately, so that the calls for each heartbeat allocate no closure.</summary>
    private TResult Locked<TArgument, TResult>(TArgument argument, Func<ElectionSchedule, TArgument, TimeSpan, TResult> use)
    {
        using var scope = _lock.EnterScope();
        return use(_schedule, argument, Now);
    }
}
