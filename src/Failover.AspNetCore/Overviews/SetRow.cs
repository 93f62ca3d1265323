using System.ComponentModel;
using Failover.Shared;

namespace Failover.AspNetCore.Overviews;

/// <summary>A partition set or an election group as one row.</summary>
internal sealed record SetRow
{
    [Description("The name of a partition set, or NAME~* for an election group.")]
    public required string Name { get; init; }

    [Description("The condition of the worst partition.")]
    public required ElectionCondition Condition { get; init; }

    [Description("The totals of the partitions that you may see, regardless of the filters.")]
    public required ElectionTotals Totals { get; init; }

    [Description("The number of partitions that each member leads.")]
    public required IReadOnlyDictionary<string, int> Leaders { get; init; }

    [Description("The policy that all partitions have, or null if their policies differ in any setting.")]
    public required PromotionPolicy? Policy { get; init; }

    [Description("The number of partitions whose policy an operator has set.")]
    public required int PolicyOverrides { get; init; }

    [Description("Whether the matching partitions follow this row.")]
    public required bool IsExpanded { get; init; }

    public static SetRow Of(IReadOnlyList<ElectionStatus> partitions, bool isOutage, bool isExpanded) => new()
    {
        Name = ElectionSets.NameOf(partitions[0])!,
        Condition = partitions.Min(partition => ElectionRow.ConditionOf(partition, isOutage)),
        Totals = ElectionTotals.Of(partitions, isOutage),
        Leaders = isOutage ? new Dictionary<string, int>() : ElectionSets.Summarize(partitions).Leaders,
        Policy = partitions.All(partition => partition.Policy == partitions[0].Policy) ? partitions[0].Policy : null,
        PolicyOverrides = partitions.Count(partition => partition.IsPolicySetByOperator),
        IsExpanded = isExpanded,
    };
}
