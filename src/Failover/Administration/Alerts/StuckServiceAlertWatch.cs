using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Reports leader services that stay stuck, with one alert per member and its resolution.</summary>
internal sealed class StuckServiceAlertWatch
{
    /// <summary>Has no delay, because the member that runs a service measures how long it has been stuck.</summary>
    private readonly ReportedProblemWatch _problems = new(TimeSpan.Zero);

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, TimeSpan now)
    {
        var current = StuckServiceText.ByMember(status.StuckServices.Where(stuck => stuck.IsOverdue))
            .ToDictionary(ofMember => ofMember[0].Member, ofMember => CreateAlert(status, ofMember));
        return _problems.Evaluate(status, current, (member, alert) => DescribeEnd(status, member, alert), now);
    }

    private static Alert CreateAlert(ClusterStatus status, StuckService[] ofMember)
    {
        var first = ofMember[0];
        var id = $"{status.ClusterId}/{first.Member}-{Alert.ServiceStuck}-{first.Since.ToUnixTimeMilliseconds()}";
        var text = AlertText.WithoutMarkup(StuckServiceText.Describe(ofMember));
        return new Alert(id, Alert.ServiceStuck, status.ClusterId, first.Election, status.Member, text);
    }

    private static Alert DescribeEnd(ClusterStatus status, string member, Alert alert) => alert with
    {
        Event = Alert.ServiceStuckResolved,
        Text = status.Members.Any(known => known.Name == member && known.Session is not null)
            ? $"{member} no longer reports the leader services that were stuck."
            : $"{member}, which had a stuck leader service, has stopped or is unreachable, and no longer leads.",
    };
}
