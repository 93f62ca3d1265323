using System.Security.Cryptography;
using System.Text;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Decides when this member reports rejected registrations, and their end. Rejections with the same reason share an alert, because replicas
/// usually share a mistake. As in <see cref="AlertWatch"/>, every member tracks them and the coordinator reports them.
/// </summary>
internal sealed class RegistrationAlertWatch(TimeSpan delay)
{
    /// <summary>How long a rejection must be absent to count as resolved. It disappears briefly when the coordinator changes.</summary>
    public static readonly TimeSpan ResolvedAfter = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Problem> _problems = new(StringComparer.Ordinal);

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now)
    {
        if (!status.HasSession)
        {
            // This member's view is out of date, which AlertWatch reports.
            return [];
        }

        var isCoordinator = status.Coordinator == status.Member;
        List<Alert> alerts = [];
        foreach (var alike in status.RejectedRegistrations.GroupBy(rejection => rejection.Reason))
        {
            var problem = _problems.GetValueOrDefault(alike.Key)
                ?? (_problems[alike.Key] = new Problem(CreateId(status, state, alike.First()), now + delay));
            problem.AbsentSince = null;
            if (now >= problem.DueAt && !problem.IsReported)
            {
                problem.Alert = CreateAlert(status, problem.Id, [.. alike]);
                problem.IsReported = isCoordinator || now >= problem.DueAt + AlertWatch.Window;
                problem.IsSent = isCoordinator;
                if (isCoordinator)
                {
                    alerts.Add(problem.Alert);
                }
            }
        }

        foreach (var reason in _problems.Keys.Except(status.RejectedRegistrations.Select(rejection => rejection.Reason)).ToArray())
        {
            var problem = _problems[reason];
            if (now - (problem.AbsentSince ??= now) >= ResolvedAfter
                && _problems.Remove(reason)
                && problem.Alert is { } alert
                && (problem.IsSent || isCoordinator))
            {
                alerts.Add(alert with
                {
                    Id = $"{alert.Id}-over",
                    Event = Alert.RegistrationResolved,
                    Text = $"No registration for {alert.Election} is rejected for the reported reason any longer.",
                    Ends = [alert.Id],
                });
            }
        }

        return alerts;
    }

    /// <summary>The session and the history make the id the same on all members, and different when the mistake is made again.</summary>
    private static string CreateId(ClusterStatus status, ClusterState state, RejectedRegistration first)
    {
        var occurrence = $"{state.Origin} {state.LastIncarnationOf(first.Member)} {first.Describe()}";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(occurrence)), 0, 4);
        return $"{status.ClusterId}/{first.Name}-rejected-{hash}";
    }

    private static Alert CreateAlert(ClusterStatus status, string id, RejectedRegistration[] alike)
    {
        var others = alike.Length == 1 ? "" : $" The same applies to at least {CountText.Of(alike.Length - 1, "other registration")}.";
        return new Alert(id, Alert.RegistrationRejected, status.ClusterId, alike[0].Name, status.Member, alike[0].Describe() + others);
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
