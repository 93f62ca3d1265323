using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Decides when a member campaigns, and whether it may vote for another. The Raft rules are safe with any timing.</summary>
/// <remarks>
/// A member campaigns after no leader's message has arrived for a random time between the two election timeouts, or immediately, in rank
/// order, when the leader is known to be gone (docs/design/raft.md). <c>random</c> returns a number from 0 to 1.
/// </remarks>
internal sealed class ElectionSchedule(Timing timing, TimeSpan start, Func<double> random)
{
    /// <summary>Members campaign this fraction of an election timeout apart, which usually suffices to elect the previous one.</summary>
    private const int TurnsPerTimeout = 6;

    private TimeSpan? _leaderMessageAt;
    private long _lostTerm = -1;
    private TimeSpan _lostAt;
    private TimeSpan _scheduledAt = start;
    private TimeSpan _delay = Between(timing.LowerElectionTimeout, timing.UpperElectionTimeout, random());

    /// <summary>Whether the last leader is known to be gone, so that the pre-vote can be skipped.</summary>
    public bool IsLeaderGone { get; private set; }

    /// <summary>Changes whenever the next campaign is rescheduled.</summary>
    public long Version { get; private set; }

    /// <summary>Whether a leader's message arrived so recently that this member denies votes.</summary>
    public bool HasLiveLeader(TimeSpan now, ElectionTimeouts timeouts) => _leaderMessageAt is { } at && timeouts.IsLeaderLive(now - at);

    /// <summary>The whole wait before the next scheduled campaign.</summary>
    public TimeSpan Delay(ElectionTimeouts timeouts) => timeouts.Scale(_delay);

    /// <summary>The time until the next scheduled campaign; zero or negative if it is due.</summary>
    public TimeSpan UntilCampaign(TimeSpan now, ElectionTimeouts timeouts) => Delay(timeouts) - (now - _scheduledAt);

    /// <summary>Whether that leader is being replaced, so that its late messages do not count, even after a failed campaign.</summary>
    public bool Replaces(long raftTerm, TimeSpan now) =>
        _lostTerm == raftTerm && (IsLeaderGone || now - _lostAt < timing.LowerElectionTimeout);

    /// <summary>Records that the leader of the Raft term is alive. Returns false for a late message from one that is replaced.</summary>
    public bool OnLeaderMessage(long raftTerm, TimeSpan now)
    {
        if (Replaces(raftTerm, now))
        {
            return false;
        }

        (_lostTerm, _leaderMessageAt) = (-1, now);
        Postpone(now);
        return true;
    }

    /// <summary>Records that this member leads. That is no leader's message: once deposed, it may vote for a successor at once.</summary>
    public void OnElected(TimeSpan now)
    {
        (_lostTerm, _leaderMessageAt) = (-1, null);
        Postpone(now);
    }

    /// <summary>
    /// Records that the leader of the Raft term is gone, and lets <paramref name="rank"/> members campaign first. Returns false if that was
    /// already known.
    /// </summary>
    public bool OnLeaderLost(long raftTerm, int rank, TimeSpan now)
    {
        if (IsLeaderGone && _lostTerm == raftTerm)
        {
            return false;
        }

        (_lostTerm, _lostAt, IsLeaderGone, _leaderMessageAt) = (raftTerm, now, true, null);
        CampaignAfter(timing.LowerElectionTimeout * rank / TurnsPerTimeout, now);
        return true;
    }

    /// <summary>
    /// Records that this process was paused. A campaign that has become due waits for one more heartbeat, which may be unread or, if the
    /// whole machine was paused, unsent. It waits only once, so that a member that is always late still campaigns.
    /// </summary>
    public void OnPaused(TimeSpan now, ElectionTimeouts timeouts)
    {
        if (_leaderMessageAt is { } at && at == _scheduledAt && UntilCampaign(now, timeouts) <= TimeSpan.Zero)
        {
            CampaignAfter(Between(timing.HeartbeatInterval, 2 * timing.HeartbeatInterval, random()), now);
        }
    }

    /// <summary>Postpones the next campaign after a vote, to give the candidate time to take over.</summary>
    public void OnVoted(TimeSpan now) => Postpone(now);

    /// <summary>Postpones the next campaign after a resignation, so that the other members campaign first.</summary>
    public void OnResigned(TimeSpan now)
    {
        _leaderMessageAt = null;
        CampaignAfter(timing.LowerElectionTimeout + timing.UpperElectionTimeout, now);
    }

    /// <summary>
    /// Schedules an early retry, with a pre-vote, because the leader may be alive after all. If <see cref="Version"/> has changed since the
    /// campaign began, a heartbeat, vote or lost leader has already scheduled the next one.
    /// </summary>
    public void OnCampaignEnded(long version, TimeSpan now)
    {
        if (version == Version)
        {
            IsLeaderGone = false;
            var turn = timing.LowerElectionTimeout / TurnsPerTimeout;
            CampaignAfter(Between(turn, 4 * turn, random()), now);
        }
    }

    private static TimeSpan Between(TimeSpan min, TimeSpan max, double fraction) => min + ((max - min) * fraction);

    private void Postpone(TimeSpan now)
    {
        IsLeaderGone = false;
        CampaignAfter(Between(timing.LowerElectionTimeout, timing.UpperElectionTimeout, random()), now);
    }

    private void CampaignAfter(TimeSpan delay, TimeSpan now) => (_scheduledAt, _delay, Version) = (now, delay, Version + 1);
}
