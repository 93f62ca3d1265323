using System.Globalization;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>An election, partition set or group of the tested application.</summary>
/// <param name="Name">The registered name.</param>
/// <param name="Kind">How it is registered.</param>
/// <param name="Approvals">How many operators must approve a promotion; 0 under the automatic policy.</param>
internal sealed record Workload(string Name, WorkloadKind Kind, int Approvals)
{
    public const int Partitions = 4;

    /// <summary>Every kind under every policy.</summary>
    public static IReadOnlyList<Workload> All { get; } =
    [
        new("single-0", WorkloadKind.Election, 0),
        new("single-1", WorkloadKind.Election, 1),
        new("single-2", WorkloadKind.Election, 2),
        new("set-0", WorkloadKind.PartitionSet, 0),
        new("set-1", WorkloadKind.PartitionSet, 1),
        new("set-2", WorkloadKind.PartitionSet, 2),
        new("sourced-0", WorkloadKind.SourcedGroup, 0),
        new("sourced-1", WorkloadKind.SourcedGroup, 1),
        new("sourced-2", WorkloadKind.SourcedGroup, 2),
        new("manual-0", WorkloadKind.ManualGroup, 0),
        new("manual-1", WorkloadKind.ManualGroup, 1),
        new("manual-2", WorkloadKind.ManualGroup, 2),
    ];

    public static IReadOnlyList<Workload> Groups { get; } = [.. All.Where(workload => workload.IsGroup)];

    public static IReadOnlyList<Workload> SourcedGroups { get; } = [.. All.Where(workload => workload.Kind == WorkloadKind.SourcedGroup)];

    /// <summary>How a notification names a whole group.</summary>
    public string AllKeys => $"{Name}~*";

    public bool IsGroup => Kind is WorkloadKind.SourcedGroup or WorkloadKind.ManualGroup;

    /// <summary>Returns the workload of an election, or null for the elections that the safety test registers on every member.</summary>
    public static Workload? Of(string election)
    {
        var name = election.Split('~', '.')[0];
        return All.FirstOrDefault(workload => workload.Name == name);
    }

    /// <summary>Returns the election of a short ASCII key, by the rule in the manual.</summary>
    public string ElectionOf(string key) => $"{Name}~{string.Concat(key.Select(Escape))}";

    private static string Escape(char character) => character is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '.'
        ? character.ToString()
        : string.Create(CultureInfo.InvariantCulture, $"_{(int)character:x2}");
}
