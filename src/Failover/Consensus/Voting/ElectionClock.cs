namespace Failover.Consensus;

/// <summary>
/// Says when this member campaigns, and whether it may vote for another. DotNext keeps the rules of Raft, for which any timing is safe; this is
/// ours.
/// </summary>
/// <remarks>
/// A member campaigns when it has heard no leader for a random time between both election timeouts, and at once, in turn, when the leader is
/// known to be gone (docs/design/raft.md). All times grow with the pace and with the time that a flush takes here. Thread-safe.
/// </remarks>
/// <param name="settings">Has the election timeouts.</param>
/// <param name="pace">Multiplies them while the machine is busy.</param>
/// <param name="flushTime">How long this member's disk takes to flush: a vote waits for that, here and elsewhere.</param>
/// <param name="time">What the timeouts run on.</param>
internal sealed class ElectionClock(ConsensusSettings settings, RaftPace pace, Func<TimeSpan> flushTime, TimeProvider time)
{
    /// <summary>The next member campaigns after this part of an election timeout; the one before it is usually elected by then.</summary>
    private const int TurnsPerTimeout = 6;

    private readonly Lock _lock = new();
    private long? _heardAt;
    private long _lostTerm = -1;
    private long _lostAt;
    private bool _isLeaderGone;
    private long _schedule;
    private long _countsFrom = time.GetTimestamp();
    private TimeSpan _patience = Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout);

    /// <summary>How long a vote may take, besides the way there and back.</summary>
    public TimeSpan VoteLimit => Stretch(settings.Timing.RequestTimeout) + (2 * flushTime());

    /// <summary>How long another member may say nothing, besides the way there and back.</summary>
    public TimeSpan Patience => Stretch(settings.Timing.UpperElectionTimeout) + (2 * flushTime());

    /// <summary>Whether a leader was heard so lately that this member votes for nobody else.</summary>
    public bool HearsLeader
    {
        get
        {
            lock (_lock)
            {
                return _heardAt is { } at && time.GetElapsedTime(at) < Stretch(settings.Timing.LowerElectionTimeout);
            }
        }
    }

    /// <summary>Whether a leader that a majority has not answered for so long may no longer be heard by it.</summary>
    public bool IsTooLong(TimeSpan silence) => silence >= Stretch(settings.Timing.LowerElectionTimeout);

    /// <summary>Whether a leader that a majority has not answered for so long gives up.</summary>
    public bool IsQuorumLost(TimeSpan silence) => silence >= Stretch(2 * settings.Timing.UpperElectionTimeout);

    /// <summary>Whether a member to which no voter has connected for so long counts as unreachable.</summary>
    public bool IsUnreachable(TimeSpan withoutInbound) => IsQuorumLost(withoutInbound);

    /// <summary>Whether the last leader is known to be gone, so that nobody has to be asked first whether he hears it.</summary>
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

    /// <summary>How long until this member campaigns, if nothing happens before; zero or less if it is time.</summary>
    public TimeSpan UntilCampaign
    {
        get
        {
            lock (_lock)
            {
                return Stretch(_patience) - time.GetElapsedTime(_countsFrom);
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

    /// <summary>The leader of that Raft term lives. For the leader itself, the answers of a majority say so.</summary>
    /// <returns>False for a late message of a leader that is being replaced.</returns>
    public bool Heard(long raftTerm)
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

    /// <summary>The leader of that Raft term is known to be gone. False if that is no news.</summary>
    /// <param name="raftTerm">The Raft term.</param>
    /// <param name="rank">How many of the other members campaign before this one.</param>
    public bool Lost(long raftTerm, int rank)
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

    /// <summary>This member has voted for another, which gets the time to lead.</summary>
    public void Voted()
    {
        lock (_lock)
        {
            _isLeaderGone = false;
            CampaignAfter(Between(settings.Timing.LowerElectionTimeout, settings.Timing.UpperElectionTimeout));
        }
    }

    /// <summary>This member gave up leading: the others campaign first.</summary>
    public void Resigned()
    {
        lock (_lock)
        {
            _heardAt = null;
            CampaignAfter(settings.Timing.LowerElectionTimeout + settings.Timing.UpperElectionTimeout);
        }
    }

    /// <summary>A campaign has ended. Unless this member leads now, it tries again soon; perhaps the leader lives after all.</summary>
    /// <param name="schedule">
    /// <see cref="Schedule"/> when the campaign began. A heartbeat, a vote or a lost leader since then has already set the next campaign.
    /// </param>
    public void Campaigned(long schedule)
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
        (_countsFrom, _patience) = (time.GetTimestamp(), wait);
        Interlocked.Increment(ref _schedule);
    }

    private TimeSpan Stretch(TimeSpan wait) => wait == TimeSpan.Zero ? wait : (wait * pace.Factor) + (2 * flushTime());
}
