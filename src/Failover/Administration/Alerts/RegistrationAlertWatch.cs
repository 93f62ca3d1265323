using System.Security.Cryptography;
using System.Text;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Reports rejected registrations, and their end. Rejections with the same reason share an alert, because replicas usually share a mistake.
/// </summary>
internal sealed class RegistrationAlertWatch(TimeSpan delay)
{
    private readonly ReportedProblemWatch _problems = new(delay);

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now)
    {
        var current = status.RejectedRegistrations.GroupBy(rejection => rejection.Reason)
            .ToDictionary(alike => alike.Key, alike => CreateAlert(status, state, [.. alike]));
        return _problems.Evaluate(status, current, (_, alert) => DescribeEnd(alert), now);
    }

    /// <summary>The session and the history make the id the same on all members, and different when the mistake is made again.</summary>
    private static string CreateId(ClusterStatus status, ClusterState state, RejectedRegistration first)
    {
        var occurrence = $"{state.Origin} {state.LastIncarnationOf(first.Member)} {first.Describe()}";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(occurrence)), 0, 4);
        return $"{status.ClusterId}/{first.Name}-rejected-{hash}";
    }

    private static Alert CreateAlert(ClusterStatus status, ClusterState state, RejectedRegistration[] alike)
    {
        var id = CreateId(status, state, alike[0]);
        var others = alike.Length == 1 ? "" : $" The same applies to at least {CountText.Of(alike.Length - 1, "other registration")}.";
        var text = AlertText.WithoutMarkup(alike[0].Describe()) + others;
        return new Alert(id, Alert.RegistrationRejected, status.ClusterId, alike[0].Name, status.Member, text);
    }

    private static Alert DescribeEnd(Alert alert) => alert with
    {
        Event = Alert.RegistrationResolved,
        Text = $"No registration for {AlertText.WithoutMarkup(alert.Election!)} is rejected for the reported reason any longer.",
    };
}
