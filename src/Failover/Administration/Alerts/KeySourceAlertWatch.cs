using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Reports a key source that keeps failing, or whose list has become empty, with one alert per group and its resolution.</summary>
internal sealed class KeySourceAlertWatch(TimeSpan delay)
{
    private readonly ReportedProblemWatch _problems = new(delay);

    /// <summary>Returns the alerts to send at this monotonic time.</summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, ClusterState state, TimeSpan now)
    {
        var current = KeySourceText.Combine(status.KeySourceProblems)
            .Select(alike => CreateAlert(status, alike))
            .ToDictionary(alert => $"{alert.Event} {alert.Election}");
        return _problems.Evaluate(status, current, (_, alert) => DescribeEnd(alert, state), now);
    }

    /// <summary>The start of the oldest problem makes the id the same on all members, and different when the problem returns.</summary>
    private static Alert CreateAlert(ClusterStatus status, KeySourceProblem[] alike)
    {
        var group = alike[0].Group;
        var alertEvent = alike[0].Kind == KeySourceProblemKind.Failing ? Alert.KeySourceFailing : Alert.KeyListEmpty;
        var id = $"{status.ClusterId}/{group}-{alertEvent}-{alike.Min(problem => problem.Since).ToUnixTimeMilliseconds()}";
        var text = AlertText.WithoutMarkup(KeySourceText.Describe(alike));
        return new Alert(id, alertEvent, status.ClusterId, NameSyntax.AllOf(group), status.Member, text);
    }

    /// <summary>A problem also ends when its members stop, so the text states whether the keys are served.</summary>
    private static Alert DescribeEnd(Alert alert, ClusterState state)
    {
        var group = NameSyntax.GroupOf(alert.Election!);
        ElectionState[] elections = [.. state.Elections.Values.Where(election => NameSyntax.GroupOf(election.Name) == group)];
        var served = elections.Length == 0
            ? "The group has no keys."
            : $"Keys with a leader: {elections.Count(election => !election.IsVacant)} of {elections.Length}.";
        var (resolution, problem) = alert.Event == Alert.KeySourceFailing
            ? (Alert.KeySourceResolved, "a failing key source")
            : (Alert.KeyListResolved, "an emptied list");
        return alert with { Event = resolution, Text = $"No running member reports {problem} for group {group} any longer. {served}" };
    }
}
