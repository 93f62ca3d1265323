namespace Failover.Sessions;

/// <summary>Sends lease renewals, periodically or on demand. They carry this member's health and whether it is shutting down.</summary>
internal sealed class RenewalSender(
    MemberSettings settings,
    CoordinatorChannel channel,
    RenewalTracker lease,
    PositionReports positions,
    StalenessTracker staleness,
    SessionShutdown shutdown)
{
    private KeySourceProblem[] _keySourceProblems = [];
    private StuckService[] _stuckServices = [];

    /// <summary>When the next periodic renewal is due, or null while the channel is not open.</summary>
    public TimeSpan? DueAt { get => channel.IsOpen ? field : null; private set; }

    /// <summary>Why this member is unhealthy, or null.</summary>
    public string? Unfit { get; private set; }

    /// <summary>Whether a renewal has been confirmed on the current channel. Until then, renewals are urgent.</summary>
    public bool IsConfirmed { get; set; }

    public void SetFitness(string? unfit, TimeSpan now)
    {
        if (Unfit != unfit)
        {
            Unfit = unfit;
            Renew(now);
        }
    }

    /// <summary>Replaces the problems of one group's key source, from the next renewal on.</summary>
    public void SetKeySourceProblems(string group, IEnumerable<KeySourceProblem> problems) =>
        _keySourceProblems = [.. _keySourceProblems.Where(problem => problem.Group != group), .. problems];

    /// <summary>Replaces this member's stuck services, from the next renewal on.</summary>
    public void SetStuckServices(IReadOnlyList<StuckRun> runs) =>
        _stuckServices = StuckServiceReport.Of(runs, alertDelay: channel.OrphanDelay);

    public void Renew(TimeSpan now)
    {
        if (!channel.IsOpen)
        {
            return;
        }

        DueAt = now + settings.Timing.RenewalInterval;
        if (staleness.IsExcessive)
        {
            // Positions are withheld as well, because the coordinator counts them as contact.
            return;
        }

        positions.SendChanged();
        var isUrgent = !IsConfirmed || lease.HasRequests;
        channel.Send(new SessionMessage.Renew(lease.Send(now), lease.LastConfirmed, Unfit, shutdown.HasBegun, isUrgent)
        {
            KeySources = _keySourceProblems.Length > 0 ? _keySourceProblems : null,
            Stuck = _stuckServices.Length > 0 ? _stuckServices : null,
        });
    }
}
