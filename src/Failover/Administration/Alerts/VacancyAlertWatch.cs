using Failover.Elections;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>
/// Decides when this member reports vacancies and promotion requests, and their end. Every member tracks each vacancy, but only the
/// coordinator reports it. The vacancies of a partition set or group are reported in batches, because one crash can cause thousands.
/// </summary>
internal sealed class VacancyAlertWatch(TimeSpan delay)
{
    private static readonly TimeSpan MaxBatchingDelay = TimeSpan.FromSeconds(30);

    /// <summary>The minimum time between two alerts of one set or group with the same event.</summary>
    private readonly TimeSpan _batchingDelay = delay < MaxBatchingDelay ? delay : MaxBatchingDelay;

    private readonly Dictionary<string, WatchedVacancy> _vacancies = new(StringComparer.Ordinal);

    /// <summary>When the next batch may be sent, for those topics that had one within the batching delay.</summary>
    private readonly Dictionary<Topic, TimeSpan> _nextBatchAt = [];

    /// <summary>Oldest first.</summary>
    private readonly List<VacancyNotice> _notices = [];

    private string? _coordinator;
    private TimeSpan _coordinatorSince;

    /// <summary>Called while this member has no session, and so cannot know whether any member is sending alerts.</summary>
    public void ForgetCoordinator() => _coordinator = null;

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now)
    {
        if (status.Coordinator is null || status.Coordinator != _coordinator)
        {
            _coordinator = status.Coordinator;
            _coordinatorSince = now;
        }

        EndVacancies(state);
        AddNotices(status.ClusterId, FindDue(state, now), now);

        var isCoordinator = status.Coordinator == status.Member;
        var writer = new VacancyAlertWriter(status, state, delay);
        return [.. Report(writer, isCoordinator, now), .. Resolve(writer, isCoordinator)];
    }

    private void EndVacancies(ClusterState state)
    {
        foreach (var (name, vacancy) in _vacancies)
        {
            if (!state.Elections.TryGetValue(name, out var election) || !vacancy.ContinuesIn(election))
            {
                vacancy.IsOver = true;
                _vacancies.Remove(name);
            }
        }
    }

    /// <summary>Updates every vacancy, and returns the stages that need an alert, sorted by election.</summary>
    private List<VacancyStage> FindDue(ClusterState state, TimeSpan now)
    {
        List<VacancyStage> due = [];
        foreach (var election in state.Elections.Values.Where(election => election.IsVacant))
        {
            if (!_vacancies.TryGetValue(election.Name, out var vacancy))
            {
                var set = state.BalanceScopeOf(election.Name);
                vacancy = new WatchedVacancy(election, set.Length > 0 ? set : election.Name, delay, now);
                _vacancies.Add(election.Name, vacancy);
            }

            vacancy.Update(election, now);
            if (!vacancy.Stage.IsCovered && now >= vacancy.Stage.DueAt)
            {
                due.Add(vacancy.Stage);
            }
        }

        return due;
    }

    private void AddNotices(string cluster, List<VacancyStage> due, TimeSpan now)
    {
        foreach (var (topic, nextAt) in _nextBatchAt)
        {
            if (now >= nextAt)
            {
                _nextBatchAt.Remove(topic);
            }
        }

        foreach (var alike in due.GroupBy(stage => new Topic(stage.Vacancy.Subject, stage.Event)))
        {
            if (_nextBatchAt.ContainsKey(alike.Key))
            {
                continue;
            }

            var notice = new VacancyNotice(cluster, [.. alike], now);
            _notices.Add(notice);
            foreach (var stage in alike)
            {
                stage.IsCovered = true;
            }

            if (notice.IsBatch)
            {
                _nextBatchAt.Add(alike.Key, now + _batchingDelay);
            }
        }
    }

    /// <summary>A new coordinator also sends an alert that is over, because it may end only those that it knows were sent.</summary>
    private List<Alert> Report(VacancyAlertWriter writer, bool isCoordinator, TimeSpan now)
    {
        // A coordinator that has just started needs the whole delay before it reports a vacancy, however old that is.
        var hasCoordinatorHadTime = now >= _coordinatorSince + delay + AlertWatch.Window;
        List<Alert> alerts = [];
        foreach (var notice in _notices)
        {
            if (notice.IsReported)
            {
                notice.Stages.RemoveAll(stage => stage.Vacancy.IsOver);
            }
            else if (isCoordinator)
            {
                notice.IsReported = true;
                notice.IsSent = true;
                alerts.Add(writer.CreateAlert(notice));
            }
            else
            {
                notice.IsReported = hasCoordinatorHadTime && now >= notice.DueAt + AlertWatch.Window;
            }
        }

        return alerts;
    }

    /// <summary>The sender also resolves its alert, because the current coordinator may have batched differently.</summary>
    private List<Alert> Resolve(VacancyAlertWriter writer, bool isCoordinator)
    {
        List<Alert> resolutions =
        [
            .. _notices.Where(notice => CanResolve(notice) && (notice.IsSent || isCoordinator))
                .GroupBy(notice => notice.Subject)
                .Select(ended => writer.CreateResolution([.. ended])),
        ];
        _notices.RemoveAll(CanResolve);
        return resolutions;
    }

    /// <summary>
    /// If an election is vacant again, as after a service that fails at once, the resolution waits for the alert about that vacancy.
    /// Otherwise the operator would have no open incident in between.
    /// </summary>
    private bool CanResolve(VacancyNotice notice) =>
        notice.IsOver && notice.Elections.All(name => !_vacancies.TryGetValue(name, out var next) || next.Stage.IsCovered);

    private readonly record struct Topic(string Subject, string Event);
}
