using Failover.Diagnostics;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting.Driver;

/// <summary>Logs and counts what the replicated log changed. What concerns every member is logged once, by the coordinator.</summary>
internal sealed class ClusterEventReporter
{
    private readonly MemberSettings _member;
    private readonly IReadOnlyCollection<string> _members;
    private readonly FailoverMetrics _metrics;
    private readonly ILogger _logger;
    private readonly Dictionary<string, PromotionPolicy> _configuredPolicies;

    /// <summary>The elections in which this process is not enrolled yet.</summary>
    private readonly HashSet<string> _policiesToCompare;
    private ElectionTable _compared = ElectionTable.Empty;

    /// <summary>Creates the reporter of one member.</summary>
    /// <param name="member">The member.</param>
    /// <param name="members">The names of all members.</param>
    /// <param name="metrics">Counts what happens.</param>
    /// <param name="logger">Says it.</param>
    public ClusterEventReporter(MemberSettings member, IReadOnlyCollection<string> members, FailoverMetrics metrics, ILogger logger)
    {
        _member = member;
        _members = members;
        _metrics = metrics;
        _logger = logger;
        _configuredPolicies = member.Enrolments.ToDictionary(
            enrolment => enrolment.Election, enrolment => enrolment.Policy, StringComparer.Ordinal);
        _policiesToCompare = [.. _configuredPolicies.Keys];
    }

    /// <summary>Reports an applied entry.</summary>
    /// <param name="state">The state after it.</param>
    /// <param name="events">What it changed.</param>
    /// <param name="isNews">Whether it happened while this process was a member, so that it counts it.</param>
    /// <param name="isCoordinator">Whether this member coordinates.</param>
    public void Report(ClusterState state, IReadOnlyList<ClusterEvent> events, bool isNews, bool isCoordinator)
    {
        CompareNewPolicies(state);
        var many = isCoordinator ? ManyVacancies.Of(events.OfType<ClusterEvent.Vacated>().Select(vacated => vacated.Cause)) : null;
        if (many is not null)
        {
            var members = events.OfType<ClusterEvent.Vacated>().Select(vacated => vacated.Leader.Member).Distinct().Order(StringComparer.Ordinal);
            _logger.ManyVacated(Severity.Of(many), many.Count, many.Describe(), string.Join(", ", members));
        }

        var requests = new RequestReporter(events, _logger);
        foreach (var change in events)
        {
            if (isNews || change is ClusterEvent.SessionOpened or ClusterEvent.SessionClosed)
            {
                Count(state, change);
            }

            if (change is ClusterEvent.PolicySet { Election: var changed })
            {
                ComparePolicy(state, changed);
            }

            if (isCoordinator)
            {
                Log(state, change, many is not null, requests);
            }
        }
    }

    private void Count(ClusterState state, ClusterEvent change)
    {
        switch (change)
        {
            case ClusterEvent.Promoted promoted:
                _metrics.Promoted(promoted.Cause, promoted.Vacancy);
                break;
            case ClusterEvent.RequestChanged { What: "request-opened" or "request-escalated" } changed:
                _metrics.RequestChanged(changed.Request.Election, changed.What);
                break;
            case ClusterEvent.SessionOpened or ClusterEvent.SessionClosed:
                _metrics.SessionsCounted(state.Members.Values.Count(member => member.Session is not null));
                break;
        }
    }

    /// <summary>By the wall clocks of the coordinators, which stamped the vacancy and the promotion.</summary>
    private static void Trace(ClusterEvent.Promoted promoted) => FailoverActivity.Record(
        "promotion",
        promoted.At - promoted.Vacancy,
        promoted.At,
        ("failover.election", promoted.Election),
        ("failover.term", promoted.Term),
        ("failover.leader", promoted.Leader.Member),
        ("failover.cause", FailoverMetrics.NameOf(promoted.Cause)));

    private void Log(ClusterState state, ClusterEvent change, bool isOneOfMany, RequestReporter requests)
    {
        switch (change)
        {
            case ClusterEvent.SessionOpened opened:
                _logger.SessionOpened(opened.Session.Id.Member, opened.Session.Id.Incarnation);
                break;
            case ClusterEvent.SessionClosed closed:
                var severity = Severity.Of(closed.Cause);
                _logger.SessionClosed(severity, closed.Session.Id.Member, closed.Session.Id.Incarnation, closed.Reason);
                break;
            case ClusterEvent.Promoted promoted:
                Trace(promoted);
                _logger.Promoted(
                    promoted.Election, promoted.Leader.Member, promoted.Term, promoted.Cause, promoted.Vacancy.TotalMilliseconds);
                break;
            case ClusterEvent.Vacated vacated:
                severity = isOneOfMany ? LogLevel.Debug : Severity.Of(vacated.Cause);
                _logger.Vacated(severity, vacated.Election, vacated.Term, vacated.Cause, vacated.Leader.Member);
                break;
            case ClusterEvent.HandOverBegan began:
                var handOver = began.HandOver;
                _logger.HandOverRequested(
                    began.Election,
                    began.Term,
                    handOver.From,
                    handOver.Target ?? "the best candidate",
                    handOver.By.Reason ?? $"by {handOver.By.Actor}");
                break;
            case ClusterEvent.HandOverAborted aborted:
                _logger.HandOverAborted(aborted.Election, aborted.Term, aborted.Reason);
                break;
            case ClusterEvent.RequestChanged changed:
                requests.Log(changed);
                break;
            case ClusterEvent.RequestClosed closed:
                _logger.RequestClosed(closed.Request.Election, closed.Request.Number, closed.How);
                break;
            case ClusterEvent.PolicySet set:
                _logger.PolicySet(set.Election, set.By.Actor, set.Policy.Name, set.By.Reason);
                break;
            case ClusterEvent.CommandIgnored ignored:
                _logger.CommandRefused(state.Index, ignored.Reason);
                break;
        }
    }

    /// <summary>Once this process has enrolled, it says where the cluster has another policy than it is configured with, and why.</summary>
    private void CompareNewPolicies(ClusterState state)
    {
        var changed = _policiesToCompare.Count > 0 ? state.Elections.FindChanged(_compared) : [];
        _compared = state.Elections;
        foreach (var name in changed.Where(name => _policiesToCompare.Contains(name) && IsEnrolled(state, name)))
        {
            _policiesToCompare.Remove(name);
            ComparePolicy(state, name);
        }
    }

    private bool IsEnrolled(ClusterState state, string name) =>
        state.Elections.TryGetValue(name, out var election)
        && election.Candidates.TryGetValue(_member.Member, out var candidate)
        && candidate.Process == _member.Process;

    private void ComparePolicy(ClusterState state, string name)
    {
        if (_configuredPolicies.TryGetValue(name, out var configured)
            && state.Elections[name] is var election
            && election.Policy != configured
            && WhyNotFollowed(state, election, configured) is { } why)
        {
            _logger.PolicyDiffers(
                name,
                configured.Name,
                election.Policy.Name == configured.Name ? $"{configured.Name} with other settings" : election.Policy.Name,
                why);
        }
    }

    /// <summary>Null where nothing is in the way: the coordinator changes it in a moment.</summary>
    private string? WhyNotFollowed(ClusterState state, ElectionState election, PromotionPolicy configured)
    {
        if (election.IsPolicySetByOperator)
        {
            return $"An operator has set it; 'failover policy reset {election.Name}' lets it follow the settings again";
        }

        var others = state.VotersOr(_members)
            .Where(member => state.SessionOf(member) is null
                || (election.Candidates.TryGetValue(member, out var candidate) && candidate.Policy != configured))
            .ToArray();
        return others.Length == 0
            ? null
            : $"It changes when every member runs with the same settings; it waits for {string.Join(", ", others)}";
    }
}
