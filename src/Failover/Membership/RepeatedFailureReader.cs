using Failover.Audit;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Membership;

/// <summary>Finds the failing work in one state, with its errors. The time comes from the <see cref="ClusterClock"/>.</summary>
internal sealed class RepeatedFailureReader(ClusterState state, DateTimeOffset now)
{
    /// <summary>Built once, because thousands of elections can fail together.</summary>
    private ILookup<string?, AuditRecord> Vacated =>
        field ??= state.Audit.Records.Where(record => record.Verb == AuditVerbs.Vacated).ToLookup(record => record.Election);

    /// <inheritdoc cref="ElectionStatus.RepeatedFailure"/>
    public RepeatedFailure? Find(ElectionState election) =>
        FindIncident(election, FailureHistory.ShortTerm, earlier: null) is { } incident ? Describe(election, incident) : null;

    /// <inheritdoc cref="ElectionStatus.PeriodicFailure"/>
    public RepeatedFailure? FindPeriodic(ElectionState election) =>
        CountsSlowFailures(election) && FindIncident(election, earlier: null) is { } incident ? Describe(election, incident) : null;

    /// <inheritdoc cref="ElectionStatus.RepeatedLoss"/>
    public RepeatedFailure? FindLoss(ElectionState election) =>
        LeaderLosses.FindRepeated(election, now, earlier: null) is { } loss ? Describe(election, loss) : null;

    /// <summary>Returns the incident that needs a notification, or null.</summary>
    public FailureIncident? FindIncident(ElectionState election, FailureIncident? earlier) =>
        FindIncident(election, CountsSlowFailures(election) ? FailureHistory.SlowJobTerm : FailureHistory.ShortTerm, earlier);

    public RepeatedFailure Describe(ElectionState election, FailureIncident incident) =>
        Describe(election, incident.LastServiceFailure ?? incident.LastFailure);

    public RepeatedFailure Describe(ElectionState election, EndedTerm failed) => new()
    {
        Cause = failed.EndCause,
        Member = failed.Member,
        Term = failed.Term,
        At = failed.EndedAt,
        Error = failed.IsServiceFailure || failed.EndCause == VacancyCause.Unhealthy ? DisplayText.Of(FindError(election, failed)) : null,
    };

    /// <summary>Among many partitions or keys, some would reach three slow failures by chance.</summary>
    private bool CountsSlowFailures(ElectionState election) =>
        !election.Name.Contains(NameSyntax.GroupSeparator) && state.FindPartition(election.Name) is null;

    private FailureIncident? FindIncident(ElectionState election, TimeSpan limit, FailureIncident? earlier)
    {
        // If the coordinator's clock was set back, a term that began in its future must not stay young until the clock has caught up.
        var age = (now - election.Since).Duration();
        return FailureHistory.FindIncident(election, election.Since + age, limit, earlier);
    }

    private string? FindError(ElectionState election, EndedTerm failed)
    {
        if (election.Term == failed.Term)
        {
            return election.Reason;
        }

        return election.Quarantined.TryGetValue(failed.Member, out var quarantine) && quarantine.Term == failed.Term
            ? quarantine.Reason
            : Vacated[election.Name].LastOrDefault(record => record.Term == failed.Term)?.Reason;
    }
}
