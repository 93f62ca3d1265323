using Failover.Elections;
using Failover.Membership;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>
/// Decides when this member reports work that keeps failing, and its recovery. Every member tracks the incidents, and the coordinator
/// reports them. A partition set or group has one incident for all its elections. Elections that keep losing their leader share one
/// additional incident, because the causes affect whole members.
/// </summary>
internal sealed class ServiceAlertWatch
{
    /// <summary>By election. Each is in <see cref="ServiceIncident.Failing"/> of its subject's incident.</summary>
    private readonly Dictionary<string, FailingElection> _failing = new(StringComparer.Ordinal);

    /// <summary>The latest loss of each election in the incident of <see cref="ServiceIncident.AllElections"/>.</summary>
    private readonly Dictionary<string, EndedTerm> _losses = new(StringComparer.Ordinal);

    /// <summary>By subject. One that has ended is kept until a coordinator has had time to resolve it.</summary>
    private readonly Dictionary<string, ServiceIncident> _incidents = new(StringComparer.Ordinal);

    private ElectionTable _examined = ElectionTable.Empty;
    private string? _coordinator;
    private TimeSpan _coordinatorSince;

    /// <summary>Returns the alerts to send at this monotonic time and this time of the <see cref="ClusterClock"/>.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now, DateTimeOffset clusterTime)
    {
        if (!status.HasSession || status.Coordinator is null)
        {
            // This member's view may be out of date, and it cannot know whether any member is sending alerts.
            _coordinator = null;
            return [];
        }

        if (status.Coordinator != _coordinator)
        {
            _coordinator = status.Coordinator;
            _coordinatorSince = now;
        }

        // Only a change can make an election fail, but it recovers as time passes.
        var reader = new RepeatedFailureReader(state, clusterTime);
        var changed = state.Elections.FindChanged(_examined);
        foreach (var name in changed.Union(_failing.Keys).ToArray())
        {
            ExamineFailures(name, state, reader, now);
        }

        foreach (var name in changed.Union(_losses.Keys).ToArray())
        {
            ExamineLosses(name, state, clusterTime, now);
        }

        _examined = state.Elections;
        return Report(status, state, reader, now);
    }

    private void ExamineFailures(string name, ClusterState state, RepeatedFailureReader reader, TimeSpan now)
    {
        if (_failing.Remove(name, out var known))
        {
            known.Incident.Failing.Remove(name);
        }

        // Among many partitions or keys, some would reach three slow failures by chance.
        var subject = state.BalanceScopeOf(name) is { Length: > 0 } set ? set : name;
        var limit = subject == name ? FailureHistory.SlowJobTerm : FailureHistory.ShortTerm;
        if (!state.Elections.TryGetValue(name, out var election)
            || reader.FindIncident(election, limit, known?.Failures) is not { } failures)
        {
            return;
        }

        var incident = AddToIncident(subject, name, failures.LastFailure, now);
        _failing.Add(name, new FailingElection(incident, failures));
    }

    private void ExamineLosses(string name, ClusterState state, DateTimeOffset clusterTime, TimeSpan now)
    {
        EndedTerm? earlier = _losses.TryGetValue(name, out var known) ? known : null;
        if (state.Elections.TryGetValue(name, out var election) && LeaderLosses.FindRepeated(election, clusterTime, earlier) is { } loss)
        {
            _losses[name] = loss;
            AddToIncident(ServiceIncident.AllElections, name, loss, now);
        }
        else if (_losses.Remove(name))
        {
            _incidents[ServiceIncident.AllElections].Failing.Remove(name);
        }
    }

    private ServiceIncident AddToIncident(string subject, string election, EndedTerm latest, TimeSpan now)
    {
        if (!_incidents.TryGetValue(subject, out var incident) || incident.EndedAt is not null)
        {
            incident = new ServiceIncident(subject, now);
            _incidents[subject] = incident;
        }

        incident.Failing.Add(election);
        if (latest.EndedAt > incident.LastFailedAt)
        {
            incident.LastFailedAt = latest.EndedAt;
        }

        return incident;
    }

    private List<Alert> Report(ClusterStatus status, ClusterState state, RepeatedFailureReader reader, TimeSpan now)
    {
        var isCoordinator = status.Coordinator == status.Member;
        var writer = new ServiceAlertWriter(status, state);
        List<Alert> alerts = [];
        foreach (var (subject, incident) in _incidents)
        {
            if (incident.Failing.Count == 0)
            {
                // The sender also resolves its alert, because the current coordinator may have started after the incident.
                incident.EndedAt ??= now;
                if (isCoordinator || incident.IsSent)
                {
                    alerts.Add(writer.CreateResolution(incident));
                    _incidents.Remove(subject);
                }
                else if (HasCoordinatorHadTime(incident.EndedAt.Value, now))
                {
                    _incidents.Remove(subject);
                }
            }
            else if (incident.IsLeaderLoss)
            {
                // Every coordinator sends this alert, because its predecessor may have run a release that does not.
                if (isCoordinator && !incident.IsSent)
                {
                    incident.IsSent = true;
                    alerts.Add(writer.CreateLossAlert(incident, _losses));
                }
            }
            else if (!incident.IsReported)
            {
                incident.IsSent = isCoordinator;
                incident.IsReported = isCoordinator || HasCoordinatorHadTime(incident.OpenedAt, now);
                if (isCoordinator)
                {
                    alerts.Add(writer.CreateAlert(incident, name => reader.Describe(state.Elections[name], _failing[name].Failures)));
                }
            }
        }

        return alerts;
    }

    private bool HasCoordinatorHadTime(TimeSpan dueAt, TimeSpan now) =>
        now >= dueAt + AlertWatch.Window && now >= _coordinatorSince + AlertWatch.Window;

    private sealed record FailingElection(ServiceIncident Incident, FailureIncident Failures);
}
