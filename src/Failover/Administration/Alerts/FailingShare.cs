using Failover.Elections;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>How much of a partition set or group fails. The gap between the two thresholds keeps an incident from flapping.</summary>
internal readonly record struct FailingShare(int Failing, int Total)
{
    public bool IsLarge => Failing >= 3 && 2 * Failing > Total;

    public bool IsSmall => Failing <= 1 || 4 * Failing <= Total;

    public static FailingShare Of(ServiceIncident incident, ClusterState state)
    {
        var total = NameSyntax.GroupOf(incident.Subject) is { } group
            ? state.Elections.CountInGroup(group)
            : state.PartitionSets.GetValueOrDefault(incident.Subject)?.Count ?? 0;
        return new FailingShare(incident.Failing.Count, total);
    }
}
