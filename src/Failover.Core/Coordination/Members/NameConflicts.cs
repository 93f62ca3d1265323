using Failover.Elections;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>Detects names that differ only in case, and elections that have the name of a group.</summary>
internal sealed class NameConflicts(TermContext context, ElectionIndex index)
{
    private bool _hasReported;

    /// <summary>Describes why a new name cannot be used alongside an existing one.</summary>
    public static string DescribeConflict(ClusterState state, string existing) =>
        $"the cluster already has {existing}, which differs only in case; use that spelling or another name, " +
        $"or run 'failover remove-election {state.FindPartition(existing)?.Set ?? existing}' if that is obsolete";

    /// <summary>Returns the existing name that differs from a new one only in case, or null.</summary>
    public string? FindOtherSpelling(ClusterState state, string name)
    {
        var spellings = index.FindSpellings(state, name);
        return spellings.Contains(name) ? null : spellings.FirstOrDefault();
    }

    /// <summary>
    /// Reports a new name that makes an election and a group share a name. Rejecting it would break clusters that already use both.
    /// </summary>
    /// <param name="state">The state without the new name.</param>
    /// <param name="name">The name of the new election.</param>
    /// <param name="created">The other names that the same command creates.</param>
    public void ReportHiddenGroup(ClusterState state, string name, IEnumerable<string> created)
    {
        if (NameSyntax.GroupOf(name) is not { } group)
        {
            if (state.Elections.HasGroup(name))
            {
                context.Output(new CoordinatorOutput.ElectionHidesGroup(name));
            }
        }
        else if (!state.Elections.HasGroup(group)
            && index.FindSpellings(state, group).FirstOrDefault(state.Elections.ContainsKey) is { } election
            && created.All(other => NameSyntax.GroupOf(other) != group))
        {
            context.Output(new CoordinatorOutput.ElectionHidesGroup(election));
        }
    }

    /// <summary>Reports once the pairs that an earlier release accepted. Waits for a lease, so that no failover is delayed.</summary>
    public void ReportPairs()
    {
        if (_hasReported || context.Now < context.Since + context.Settings.Timing.Lease)
        {
            return;
        }

        _hasReported = true;
        if (NameCase.DescribePairs(index.FindAmbiguousNames(context.State)) is { } warning)
        {
            context.Output(new CoordinatorOutput.NamesDifferInCase(warning));
        }
    }
}
