using Failover.Diagnostics;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>Describes when and why the cluster's policy differs from this member's configuration (events 1511 and 1513).</summary>
internal sealed class PolicyReporter(MemberSettings member, Func<IReadOnlyCollection<string>> findVoters, ILogger logger)
{
    private readonly Dictionary<string, PromotionPolicy> _configured = member.AllRegistrations.ToDictionary(
        registration => registration.Election, registration => registration.Policy, StringComparer.Ordinal);

    /// <summary>The elections for which this process has not registered yet.</summary>
    private readonly HashSet<string> _waiting = [.. member.AllRegistrations.Select(registration => registration.Election)];

    private ElectionTable _compared = ElectionTable.Empty;

    /// <summary>Returns the differences in the elections for which this process has just registered.</summary>
    public List<ElectionChange> CompareRegistered(ClusterState state)
    {
        List<ElectionChange> differences = [];
        if (_waiting.Count == 0)
        {
            return differences;
        }

        foreach (var name in state.Elections.FindChanged(_compared).Where(name => IsRegistered(state, name)))
        {
            if (_waiting.Remove(name) && Compare(state, name) is { } difference)
            {
                differences.Add(difference);
            }
        }

        _compared = _waiting.Count > 0 ? state.Elections : ElectionTable.Empty;
        return differences;
    }

    /// <summary>Compares a changed policy. Changes from before this process registered are skipped, because they may be obsolete.</summary>
    public ElectionChange? CompareChanged(ClusterState state, string name) =>
        !_waiting.Contains(name) && state.Elections.ContainsKey(name) ? Compare(state, name) : null;

    private bool IsRegistered(ClusterState state, string name) =>
        state.Elections.TryGetValue(name, out var election)
        && election.Candidates.TryGetValue(member.Member, out var candidate)
        && candidate.Process == member.Process;

    private ElectionChange? Compare(ClusterState state, string name)
    {
        var election = state.Elections[name];
        if (!_configured.TryGetValue(name, out var configured)
            || election.Policy == configured
            || WhyNotApplied(state, election, configured) is not { } why)
        {
            return null;
        }

        var replicated = election.Policy.Name == configured.Name ? $"{configured.Name} with other settings" : election.Policy.Name;
        return new("policy", name, LogLevel.Warning, Log, (_, all) => logger.ManyPoliciesDiffer(all.Count - 1)) { KeepsFirst = true };

        void Log(LogLevel level) => logger.PolicyDiffers(level, name, configured.Name, replicated, why);
    }

    /// <summary>Returns why the configured policy is not in effect; null if the coordinator is about to apply it.</summary>
    private string? WhyNotApplied(ClusterState state, ElectionState election, PromotionPolicy configured)
    {
        if (election.IsPolicySetByOperator)
        {
            return $"An operator has set it. Run 'failover policy reset {election.Name} --reason TEXT' to use the configured policy again";
        }

        var voters = state.VotersOr(findVoters());
        var others = election.Candidates.Values
            .Where(candidate => candidate.Policy != configured && !ConfiguredPolicy.IsFormerVoter(state, candidate, voters))
            .Select(candidate => candidate.Member)
            .Union(ConfiguredPolicy.FindAwaitedVoters(state, election, voters))
            .Order(StringComparer.Ordinal)
            .ToArray();
        if (others.Length > 0)
        {
            return $"It changes when every member runs with the same settings. Waiting for {string.Join(", ", others)}";
        }

        return ConfiguredPolicy.AwaitsLeader(election)
            ? "It changes when the election has a leader again, because a failure is decided under the policy that was in effect"
            : null;
    }
}
