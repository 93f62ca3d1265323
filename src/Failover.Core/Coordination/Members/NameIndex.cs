using Failover.Elections;
using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// Indexes the names of elections and partition sets without regard to case. Members and operators treat names that way, but the state is
/// ordinal, and must remain so for stored logs to replay unchanged. Only the elections that changed since the last lookup are examined.
/// </summary>
internal sealed class NameIndex(TermContext context)
{
    private const string FirstPartition = ".0";

    private readonly Dictionary<string, string[]> _spellings = new(StringComparer.OrdinalIgnoreCase);
    private ElectionTable _indexed = ElectionTable.Empty;
    private bool _hasReported;

    /// <summary>Describes why a new name cannot be used alongside an existing one.</summary>
    public static string DescribeConflict(ClusterState state, string existing) =>
        $"the cluster already has {existing}, which differs only in case; use that spelling or another name, " +
        $"or run 'failover remove-election {state.FindPartition(existing)?.Set ?? existing}' if that is obsolete";

    /// <summary>Returns the existing name that differs from a new one only in case, or null.</summary>
    public string? FindOtherSpelling(ClusterState state, string name)
    {
        Refresh(state);
        return _spellings.TryGetValue(name, out var spellings) && !spellings.Contains(name) ? spellings[0] : null;
    }

    /// <summary>Reports once the pairs that an earlier release accepted. Waits for a lease, so that no failover is delayed.</summary>
    public void ReportPairs()
    {
        if (_hasReported || context.Now < context.Since + context.Settings.Timing.Lease)
        {
            return;
        }

        _hasReported = true;
        Refresh(context.State);
        var names = _spellings.Values.Where(spellings => spellings.Length > 1).SelectMany(spellings => spellings);
        if (NameCase.DescribePairs(names) is { } warning)
        {
            context.Output(new CoordinatorOutput.NamesDifferInCase(warning));
        }
    }

    private void Refresh(ClusterState state)
    {
        if (ReferenceEquals(state.Elections, _indexed))
        {
            return;
        }

        foreach (var name in state.Elections.FindChanged(_indexed))
        {
            Update(state, name);
            if (name.EndsWith(FirstPartition, StringComparison.Ordinal))
            {
                // A set is created and removed together with its elections.
                Update(state, name[..^FirstPartition.Length]);
            }
        }

        _indexed = state.Elections;
    }

    private void Update(ClusterState state, string name)
    {
        var spellings = _spellings.GetValueOrDefault(name, []);
        if (state.Elections.ContainsKey(name) || state.PartitionSets.ContainsKey(name))
        {
            _spellings[name] = spellings.Contains(name) ? spellings : [.. spellings, name];
        }
        else if (Array.FindAll(spellings, other => other != name) is [_, ..] others)
        {
            _spellings[name] = others;
        }
        else
        {
            _spellings.Remove(name);
        }
    }
}
