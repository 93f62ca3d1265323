using Failover.Operations;

namespace Failover.Administration;

/// <summary>
/// Decides when this member sends alerts about problems that the coordinator publishes outside the log, and when it resolves them. As in
/// <see cref="AlertWatch"/>, every member tracks them and the coordinator reports them.
/// </summary>
internal sealed class ReportedProblemWatch(TimeSpan delay)
{
    /// <summary>How long a problem must be absent to count as resolved. It disappears briefly when the coordinator changes.</summary>
    private static readonly TimeSpan ResolvedAfter = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Problem> _problems = new(StringComparer.Ordinal);

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    /// <param name="status">This member's status.</param>
    /// <param name="current">The alert for each current problem, by a key that stays the same. A problem keeps its first id.</param>
    /// <param name="describeEnd">Receives a problem's key and alert, and gives the alert the event and text of its resolution.</param>
    /// <param name="now">The monotonic time.</param>
    public IReadOnlyList<Alert> Evaluate(
        ClusterStatus status, IReadOnlyDictionary<string, Alert> current, Func<string, Alert, Alert> describeEnd, TimeSpan now)
    {
        if (!status.HasSession)
        {
            // This member's view is out of date, which AlertWatch reports.
            return [];
        }

        var isCoordinator = status.Coordinator == status.Member;
        return [.. Report(current, isCoordinator, now), .. Resolve(current, describeEnd, isCoordinator, now)];
    }

    private List<Alert> Report(IReadOnlyDictionary<string, Alert> current, bool isCoordinator, TimeSpan now)
    {
        List<Alert> alerts = [];
        foreach (var (key, alert) in current)
        {
            var problem = _problems.GetValueOrDefault(key) ?? (_problems[key] = new Problem(alert.Id, now + delay));
            problem.AbsentSince = null;
            if (now >= problem.DueAt && !problem.IsReported)
            {
                problem.Alert = alert with { Id = problem.Id };
                problem.IsReported = isCoordinator || now >= problem.DueAt + AlertWatch.Window;
                problem.IsSent = isCoordinator;
                if (isCoordinator)
                {
                    alerts.Add(problem.Alert);
                }
            }
        }

        return alerts;
    }

    private List<Alert> Resolve(
        IReadOnlyDictionary<string, Alert> current, Func<string, Alert, Alert> describeEnd, bool isCoordinator, TimeSpan now)
    {
        List<Alert> resolutions = [];
        foreach (var (key, problem) in _problems.Where(known => !current.ContainsKey(known.Key)).ToArray())
        {
            if (problem.Alert is not { } alert)
            {
                // Otherwise two short problems would count as one that has lasted for the whole delay.
                _problems.Remove(key);
            }
            else if (now - (problem.AbsentSince ??= now) >= ResolvedAfter)
            {
                _problems.Remove(key);
                if (problem.IsSent || isCoordinator)
                {
                    resolutions.Add(describeEnd(key, alert) with { Id = $"{alert.Id}-over", Ends = [alert.Id] });
                }
            }
        }

        return resolutions;
    }

    private sealed record Problem(string Id, TimeSpan DueAt)
    {
        /// <summary>The alert, or null until it is due.</summary>
        public Alert? Alert { get; set; }

        /// <summary>Whether this member sent the alert, or an earlier coordinator had time to.</summary>
        public bool IsReported { get; set; }

        /// <summary>Whether this member sent the alert.</summary>
        public bool IsSent { get; set; }

        public TimeSpan? AbsentSince { get; set; }
    }
}
