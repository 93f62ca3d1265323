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

    public bool HasLiveLeader => Read(Timeouts, static (schedule, timeouts, now) => schedule.HasLiveLeader(now, timeouts));

    public TimeSpan UntilCampaign => Read(Timeouts, static (schedule, timeouts, now) => schedule.UntilCampaign(now, timeouts));

    public bool IsLeaderGone => Read(0, static (schedule, _, _) => schedule.IsLeaderGone);

    public long Version => Read(0, static (schedule, _, _) => schedule.Version);

    private TimeSpan Now => time.GetElapsedTime(_start);

    public bool Replaces(long raftTerm) => Read(raftTerm, static (schedule, term, now) => schedule.Replaces(term, now));

    public bool OnLeaderMessage(long raftTerm)
    {
        using var scope = _lock.EnterScope();
        return _schedule.OnLeaderMessage(raftTerm, Now);
    }

    public bool OnLeaderLost(long raftTerm, int rank)
    {
        using var scope = _lock.EnterScope();
        return _schedule.OnLeaderLost(raftTerm, rank, Now);
    }

    public void OnElected()
    {
        using var scope = _lock.EnterScope();
        _schedule.OnElected(Now);
    }

    public void OnVoted()
    {
        using var scope = _lock.EnterScope();
        _schedule.OnVoted(Now);
    }

    public void OnResigned()
    {
        using var scope = _lock.EnterScope();
        _schedule.OnResigned(Now);
    }

    public void OnCampaignEnded(long version)
    {
        using var scope = _lock.EnterScope();
        _schedule.OnCampaignEnded(version, Now);
    }

    private TResult Read<TArgument, TResult>(TArgument argument, Func<ElectionSchedule, TArgument, TimeSpan, TResult> read)
    {
        using var scope = _lock.EnterScope();
        return read(_schedule, argument, Now);
    }
}
