using Failover.Configuration;
using Failover.Sessions;

namespace Failover.Raft;

/// <summary>
/// Decides when this member campaigns, and whether it may vote for another. DotNext enforces the Raft rules, which are safe with any
/// timing.
/// </summary>
/// <remarks>
/// A member campaigns after no leader's message has arrived for a random time between the two election timeouts, or immediately, in rank
/// order, when the leader is known to be gone (docs/design/raft.md). All timeouts grow with the pace and the local flush time. Thread-safe.
/// </remarks>
/// <param name="settings">Supplies the election timeouts.</param>
/// <param name="backoff">Scales them while the machine is busy.</param>
/// <param name="flushTime">Returns the local flush time. A vote waits for a flush on both the candidate and the voter.</param>
/// <param name="time">The clock for all timeouts.</param>
internal sealed class ElectionTimer(ConsensusSettings settings, ElectionBackoff backoff, Func<TimeSpan> flushTime, TimeProvider time)
{
    /// <summary>
    /// Members campaign at intervals of this fraction of an election timeout, which usually suffices to elect the previous one.
    /// </summary>
    private const int TurnsPerTimeout = 6;

    private readonly Lock _lock = new();
    private long? _heardAt;
    private long _lostTerm = -1;
    private long _lostAt;
    private bool _isLeaderGone;
    private long _schedule;
    private long _countsFrom = time.GetTimestamp();
    private TimeSpan _responseTimeout = Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout);

    /// <summary>While this returns true, the election timeouts are at least as long as the default ones.</summary>
    public Func<bool> MayHaveSlowerLeader { get; init; } = static () => false;

    /// <summary>The timeout of a vote, excluding the round trip.</summary>
    /// <remarks>
    /// The short timeout avoids waiting for a hung leader. Once the leader is known to be gone, giving up on a slow voter only loses time:
    /// it still grants its vote, and then postpones its own campaign.
    /// </remarks>
    public TimeSpan VoteTimeout => IsLeaderGone ? ResponseTimeout : Stretch(settings.Timing.RequestTimeout) + (2 * flushTime());

    /// <summary>How long a peer may be unresponsive, excluding the round trip.</summary>
    public TimeSpan ResponseTimeout => Stretch(settings.Timing.UpperElectionTimeout) + (2 * flushTime());

    /// <summary>Whether a leader's message arrived so recently that this member denies votes.</summary>
    public bool HasLiveLeader
    {
        get
        {
            lock (_lock)
            {
                return _heardAt is { } at && time.GetElapsedTime(at) < Stretch(settings.Timing.LowerElectionTimeout);
            }
        }
    }

    /// <summary>Whether followers may have timed out, given the time since a majority last responded to the leader.</summary>
    public bool IsTooLong(TimeSpan silence) => silence >= Stretch(settings.Timing.LowerElectionTimeout);

    /// <summary>Whether the leader must resign, given the time since a majority last responded.</summary>
    public bool IsQuorumLost(TimeSpan silence) => silence >= Stretch(2 * settings.Timing.UpperElectionTimeout);

    /// <summary>Whether a member to which no voter has connected for so long counts as unreachable.</summary>
    public bool IsUnreachable(TimeSpan withoutInbound) => IsQuorumLost(withoutInbound);

    /// <summary>Whether the last leader is known to be gone, so that the pre-vote can be skipped.</summary>
    public bool IsLeaderGone
    {
        get
        {
            lock (_lock)
            {
                return _isLeaderGone;
            }
        }
    }

    /// <summary>The time until the next scheduled campaign; zero or negative if it is due.</summary>
    public TimeSpan UntilCampaign
    {
        get
        {
            lock (_lock)
            {
                return Stretch(_responseTimeout) - time.GetElapsedTime(_countsFrom);
            }
        }
    }

    /// <summary>Changes whenever the next campaign is rescheduled.</summary>
    public long Schedule => Interlocked.Read(ref _schedule);

    /// <summary>Whether that leader is being replaced, so that its late messages do not count.</summary>
    public bool Replaces(long raftTerm)
    {
        lock (_lock)
        {
            // They may still arrive after a first campaign has failed.
            return _lostTerm == raftTerm && (_isLeaderGone || time.GetElapsedTime(_lostAt) < settings.Timing.LowerElectionTimeout);
        }
    }

    /// <summary>Records that the leader of the Raft term is alive.</summary>
    /// <returns>False for a late message from a leader that is being replaced.</returns>
    public bool OnLeaderMessage(long raftTerm)
    {
        lock (_lock)
        {
            if (Replaces(raftTerm))
            {
                return false;
            }

            (_lostTerm, _isLeaderGone) = (-1, false);
            _heardAt = time.GetTimestamp();
            CampaignAfter(Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout));
            return true;
        }
    }

    /// <summary>Records that this member leads. That is no leader's message: once deposed, it may vote for a successor at once.</summary>
    public void OnElected()
    {
        lock (_lock)
        {
            (_lostTerm, _isLeaderGone, _heardAt) = (-1, false, null);
            CampaignAfter(Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout));
        }
    }

    /// <summary>Records that the leader of the Raft term is gone. Returns false if that was already known.</summary>
    /// <param name="raftTerm">The Raft term.</param>
    /// <param name="rank">The number of members that campaign before this one.</param>
    public bool OnLeaderLost(long raftTerm, int rank)
    {
        lock (_lock)
        {
            if (_isLeaderGone && _lostTerm == raftTerm)
            {
                return false;
            }

            (_lostTerm, _lostAt, _isLeaderGone) = (raftTerm, time.GetTimestamp(), true);
            _heardAt = null;
            CampaignAfter(settings.Timing.LowerElectionTimeout * rank / TurnsPerTimeout);
            return true;
        }
    }

    /// <summary>Postpones the next campaign after a vote, to give the candidate time to take over.</summary>
    public void OnVoted()
    {
        lock (_lock)
        {
            _isLeaderGone = false;
            CampaignAfter(Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout));
        }
    }

    /// <summary>Postpones the next campaign after a resignation, so that the other members campaign first.</summary>
    public void OnResigned()
    {
        lock (_lock)
        {
            _heardAt = null;
            CampaignAfter(settings.Timing.LowerElectionTimeout + settings.Timing.UpperElectionTimeout);
        }
    }

    /// <summary>Schedules an early retry after a campaign, with a pre-vote, because the leader may be alive after all.</summary>
    /// <param name="schedule">
    /// The value of <see cref="Schedule"/> when the campaign began. A later heartbeat, vote or lost leader has already scheduled the next
    /// campaign.
    /// </param>
    public void OnCampaignEnded(long schedule)
    {
        lock (_lock)
        {
            if (schedule != _schedule)
            {
                return;
            }

            _isLeaderGone = false;
            var turn = settings.Timing.LowerElectionTimeout / TurnsPerTimeout;
            CampaignAfter(Between(turn, 4 * turn));
        }
    }

    private static TimeSpan Between(TimeSpan least, TimeSpan most) => least + ((most - least) * Random.Shared.NextDouble());

    private void CampaignAfter(TimeSpan wait)
    {
        (_countsFrom, _responseTimeout) = (time.GetTimestamp(), wait);
        Interlocked.Increment(ref _schedule);
    }

    private TimeSpan Stretch(TimeSpan wait)
    {
        var minFactor = MayHaveSlowerLeader() ? Timing.Default.LowerElectionTimeout / settings.Timing.LowerElectionTimeout : 1;
        return wait == TimeSpan.Zero ? wait : (wait * Math.Max(backoff.Factor, minFactor)) + (2 * flushTime());
    }
}
