using Failover.Elections;
using Failover.Operations;
using Failover.Promotion;

namespace Failover.Administration;

/// <summary>
/// Keeps one balance away from failing services and starved members, as automatic balancing does, and records what it skipped. A skipped
/// member remains a holder of what it leads, or it would lose everything instead of its excess.
/// </summary>
internal sealed class BalanceLimits
{
    private readonly DateTimeOffset _now;
    private readonly FailedTargets _failed;
    private readonly HashSet<SkippedMember> _skipped = [];
    private readonly List<string> _unproven = [];

    public BalanceLimits(ClusterState state, DateTimeOffset now)
    {
        _now = now;
        _failed = new FailedTargets(state, now);
        foreach (var election in state.Elections.Values)
        {
            _failed.Add(election);
        }
    }

    public IEnumerable<SkippedMember> SkippedMembers => _skipped.OrderBy(skipped => skipped.Member, StringComparer.Ordinal);

    /// <summary>The exclusion has no kind, because the CLI of 2.0 cannot read a report with a new one.</summary>
    public IEnumerable<BalanceExclusion> Exclusions =>
        _unproven.Count == 0 ? [] : [new BalanceExclusion("the previous leader's service failed recently", _unproven)];

    /// <summary>Returns the holders that recent service failures leave for an election that has a leader.</summary>
    public IReadOnlyCollection<string> WithoutFailed(ElectionState election, IReadOnlyCollection<string> holders)
    {
        if (holders.Count > 0 && FailureHistory.IsUnproven(election, _now))
        {
            _unproven.Add(election.Name);
            return [];
        }

        string[] failed = [.. holders.Where(member => member != election.Leader?.Member && _failed.Contains(election.Name, member))];
        if (failed.Length == 0)
        {
            return holders;
        }

        // The reason names no ordinary election, because there may be thousands.
        var subject = _failed.SubjectOf(election.Name);
        Skip(failed, subject == election.Name ? "a service failed on it recently" : $"the service of {subject} failed on it recently");
        return [.. holders.Except(failed)];
    }

    /// <summary>Returns the holders that the thread pools in the coordinator's explanation leave.</summary>
    public string[] WithoutStarved(string leader, string[] holders, Explanation? explanation)
    {
        if (explanation is not { StarvedMembers: { } starved, StalledMembers: { } stalled })
        {
            return holders;
        }

        var isStalled = stalled.Contains(leader);
        string[] skipped = isStalled ? [leader] : [.. holders.Where(member => member != leader && starved.Contains(member))];
        Skip(skipped, "its thread pool is starved");
        return isStalled ? [] : [.. holders.Except(skipped)];
    }

    private void Skip(string[] members, string reason) => _skipped.UnionWith(members.Select(member => new SkippedMember(member, reason)));
}
