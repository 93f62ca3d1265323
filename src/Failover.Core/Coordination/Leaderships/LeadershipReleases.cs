using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Leaderships;

/// <summary>Requests releases from leaders, records their releases, and measures the gap until the next leader starts.</summary>
internal sealed class LeadershipReleases(TermContext context, ICandidateTracker candidates)
{
    /// <summary>The term whose release was requested and the channel that carried the request, by election.</summary>
    private readonly Dictionary<string, (long Term, int Channel)> _requested = [];

    /// <summary>The terms that their leaders released, by election.</summary>
    private readonly SortedDictionary<string, (SessionId From, SessionMessage.Released Message)> _released = new(StringComparer.Ordinal);

    /// <summary>When the release of a term was received, by election.</summary>
    private readonly Dictionary<string, (long Term, TimeSpan At)> _releasedAt = [];

    /// <summary>The time from a release until the next leader reported that it had started, by election.</summary>
    private readonly Dictionary<string, (long Term, TimeSpan Gap)> _gaps = [];

    /// <summary>
    /// How long the election had no active leader before its current term, or null if this coordinator did not observe both ends of the
    /// gap.
    /// </summary>
    public TimeSpan? GapBefore(ElectionState election) =>
        _gaps.TryGetValue(election.Name, out var gap) && gap.Term == election.Term ? gap.Gap : null;

    /// <summary>Records that a leader has started.</summary>
    public void Began(string election, long term)
    {
        if (_releasedAt.TryGetValue(election, out var released) && released.Term == term - 1)
        {
            _gaps[election] = (term, context.Now - released.At);
            _releasedAt.Remove(election);
        }
    }

    /// <summary>Whether a release for an unknown election may be queued. Limits the memory that a faulty member can use.</summary>
    public bool HasRoomFor(string election) => _released.Count < 2 * MemberLimits.Elections && NameSyntax.IsValidElection(election);

    /// <summary>Queues a leader's release for the log.</summary>
    public void Released(SessionId from, SessionMessage.Released message)
    {
        _releasedAt[message.Election] = (message.Term, context.Now);
        if (!_released.TryGetValue(message.Election, out var known) || known.Message.Term <= message.Term)
        {
            // An old release may be resent after a reconnection, and must not replace a newer one.
            _released[message.Election] = (from, message with { Reason = MemberLimits.Shorten(message.Reason) });
        }
    }

    /// <summary>Clears the release state of a leadership that has ended.</summary>
    public void Vacated(string election, long term)
    {
        _requested.Remove(election);
        if (_released.TryGetValue(election, out var released) && released.Message.Term <= term)
        {
            _released.Remove(election);
        }
    }

    /// <summary>Clears the times of a removed election. A queued release stays, because a later entry may create it again.</summary>
    public void Forget(string election)
    {
        _releasedAt.Remove(election);
        _gaps.Remove(election);
    }

    /// <summary>
    /// Plans releases for up to half of the entry, which leaves room for the successors' promotions. Otherwise no election would get a
    /// leader before the last release is recorded, and <see cref="EntrySizer"/>, which measures promotions, would keep the entries small.
    /// </summary>
    /// <param name="plan">The entry being planned.</param>
    /// <param name="isStateComplete">False if a member might act on a promotion that this coordinator has not applied.</param>
    public void Record(EntryPlan plan, bool isStateComplete)
    {
        var end = plan.Count + Math.Max(1, (plan.Limit - plan.Count) / 2);
        foreach (var (from, message) in _released.Values.ToArray())
        {
            if (plan.IsFull || plan.Count >= end)
            {
                return;
            }

            var election = plan.State.Elections.GetValueOrDefault(message.Election);
            if (election is null && isStateComplete)
            {
                _released.Remove(message.Election);
                Forget(message.Election);
            }

            if (election is null || election.Term < message.Term)
            {
                // The member applied its promotion before this coordinator did.
                continue;
            }

            var vacate = new Command.Vacate(message.Election, message.Term, message.Cause, message.Reason, message.QuarantineMs);
            if (election.Leader != from || !plan.Add(vacate))
            {
                _released.Remove(message.Election);
            }
        }
    }

    /// <summary>
    /// Requests a release if a handover is in progress, the leader is unhealthy, or it is drained and a successor exists.
    /// </summary>
    public void RequestIfDue(string name)
    {
        // Use only committed state, because the planned entry may still fail.
        if (context.State.Elections.GetValueOrDefault(name) is not { Leader: { } leader } election
            || WhyRelease(election, leader) is not var (cause, reason)
            || context.Links.Of(leader) is not { } link)
        {
            return;
        }

        var requested = _requested.GetValueOrDefault(name);
        if (requested.Term != election.Term || requested.Channel != link.Channel)
        {
            _requested[name] = (election.Term, link.Channel);
            context.Send(link, new SessionMessage.Release(name, election.Term, cause, reason));
        }
    }

    private (VacancyCause Cause, string Reason)? WhyRelease(ElectionState election, SessionId leader)
    {
        if (election.HandOver is { } handOver)
        {
            return handOver.IsResignation
                ? (VacancyCause.Operator, handOver.By.Reason ?? $"resignation requested by {handOver.By.Actor}")
                : (VacancyCause.HandedOver, handOver.By.Reason ?? $"handover requested by {handOver.By.Actor}");
        }

        if (context.State.Find(leader)?.Unfit is { } unfit && !election.IsForced)
        {
            return (VacancyCause.Unhealthy, unfit);
        }

        var drained = context.State.Members[leader.Member].Drained;
        var mayRelease = election.Pause is null && !(election.IsForced && WasDrainedBefore(election, leader));
        return drained is not null && mayRelease && Ranking.Of(context.State, election, candidates).Eligible.Count > 0
            ? (VacancyCause.HandedOver, PlanTexts.DrainRelease(leader.Member, drained.Actor))
            : null;
    }

    /// <summary>
    /// Whether the member was already drained when it was promoted by force, in which case that drain does not end its leadership. The
    /// audit trail gives the order. If it no longer holds either record, the member has not been drained recently.
    /// </summary>
    private bool WasDrainedBefore(ElectionState election, SessionId leader) =>
        context.State.Audit.EarlierDecisions.Concat(context.State.Audit.Records).LastOrDefault(record =>
            (record.Verb == AuditVerbs.Drained && record.Member == leader.Member)
            || (record.Verb == AuditVerbs.Promoted && record.Election == election.Name && record.Term == election.Term))
        is not { Verb: AuditVerbs.Drained };
}
