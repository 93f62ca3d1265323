namespace Failover.Sessions;

/// <summary>
/// Detects that this member applies nothing although the coordinator is ahead, for example because a disk hangs. Such a member would keep
/// its lease, but never learn of its promotion (docs/design/raft.md).
/// </summary>
/// <remarks>
/// Only a confirmation raises the level, and only time within one session counts. A pause of the process, a partition or an outage of
/// the cluster therefore does not make a member stale.
/// </remarks>
internal sealed class StalenessTracker(MemberSettings settings, Action<SessionOutput> output)
{
    /// <summary>A follower passes through the thread pool's queue, or flushes, up to seven times before it applies an entry.</summary>
    private const int StepsPerEntry = 8;

    /// <summary>The first confirmation that was ahead of the applied state, or null if the state has changed since.</summary>
    private (SessionId Session, TimeSpan At)? _fellBehind;

    private Staleness _level;

    /// <summary>Whether this member must send no renewal and no handshake, so that its lease expires by the usual rules.</summary>
    public bool IsExcessive => _level == Staleness.Excessive;

    /// <summary>
    /// The thread pool's delay plus the duration of a flush on a slow disk. It extends the limit, because a member that is only slow must
    /// keep its lease. A flush that hangs never completes, and so extends nothing.
    /// </summary>
    public TimeSpan StepDelay { get; set; }

    private TimeSpan Limit =>
        settings.MaxStaleTime + (StepsPerEntry * (StepDelay < settings.MaxStaleTime ? StepDelay : settings.MaxStaleTime));

    /// <summary>Handles a confirmation whose index this member has not applied.</summary>
    public void FoundBehind(SessionId session, TimeSpan now)
    {
        if (_fellBehind is not { } first || first.Session != session)
        {
            _fellBehind = (session, now);
        }
        else if (now - first.At >= Limit)
        {
            SetLevel(Staleness.Excessive);
        }
        else if (now - first.At >= settings.Timing.Lease / 2)
        {
            SetLevel(Staleness.Lasting);
        }
    }

    /// <summary>Any applied entry or snapshot ends the staleness, even if this member is still behind.</summary>
    public void Progressed()
    {
        _fellBehind = null;
        SetLevel(Staleness.Negligible);
    }

    private void SetLevel(Staleness level)
    {
        if (_level != level)
        {
            _level = level;
            output(new SessionOutput.StalenessChanged(level));
        }
    }
}
