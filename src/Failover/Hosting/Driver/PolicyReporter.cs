using Failover.Diagnostics;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting.Driver;

/// <summary>Logs where the cluster has another policy than this member is configured with, and why.</summary>
/// <param name="member">This member.</param>
/// <param name="members">The names of all members.</param>
/// <param name="logger">Receives events 1511 and 1513.</param>
internal sealed class PolicyReporter(MemberSettings member, IReadOnlyCollection<string> members, ILogger logger)
{
    private readonly Dictionary<string, PromotionPolicy> _configured = member.Enrolments.ToDictionary(
        enrolment => enrolment.Election, enrolment => enrolment.Policy, StringComparer.Ordinal);

    /// <summary>The elections in which this process is not enrolled yet.</summary>
    private readonly HashSet<string> _waiting = [.. member.Enrolments.Select(enrolment => enrolment.Election)];

    private ElectionTable _compared = ElectionTable.Empty;
    private int _differences;

    /// <summary>
    /// Compares the elections in which this process has just enrolled. One changed setting may concern thousands: the first are named, and the
    /// others are counted.
    /// </summary>
    public void CompareEnrolled(ClusterState state)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        foreach (var name in state.Elections.FindChanged(_compared).Where(name => IsEnrolled(state, name)))
        {
            if (_waiting.Remove(name) && Compare(state, name, _differences < ManyVacancies.Most ? LogLevel.Warning : LogLevel.Debug))
            {
                _differences++;
            }
        }

        _compared = _waiting.Count > 0 ? state.Elections : ElectionTable.Empty;
        if (_waiting.Count == 0 && _differences > ManyVacancies.Most)
        {
            logger.ManyPoliciesDiffer(_differences - ManyVacancies.Most);
        }
    }

    /// <summary>The policy of an election was set. Before this process has enrolled there, that is history, and may have been changed again.</summary>
    public void CompareChanged(ClusterState state, string name)
    {
        if (!_waiting.Contains(name))
        {
            Compare(state, name, LogLevel.Warning);
        }
    }

    private bool IsEnrolled(ClusterState state, string name) =>
        state.Elections.TryGetValue(name, out var election)
        && election.Candidates.TryGetValue(member.Member, out var candidate)
        && candidate.Process == member.Process;

    /// <returns>Whether there was a difference to log.</returns>
    private bool Compare(ClusterState state, string name, LogLevel level)
    {
        var election = state.Elections[name];
        if (!_configured.TryGetValue(name, out var configured)
            || election.Policy == configured
            || WhyNotFollowed(state, election, configured) is not { } why)
        {
            return false;
        }

        var replicated = election.Policy.Name == configured.Name ? $"{configured.Name} with other settings" : election.Policy.Name;
        logger.PolicyDiffers(level, name, configured.Name, replicated, why);
        return true;
    }

    /// <summary>Null where nothing is in the way: the coordinator changes it in a moment.</summary>
    private string? WhyNotFollowed(ClusterState state, ElectionState election, PromotionPolicy configured)
    {
        if (election.IsPolicySetByOperator)
        {
            return $"An operator has set it; 'failover policy reset {election.Name}' lets it follow the settings again";
        }

        var others = state.VotersOr(members)
            .Where(other => state.SessionOf(other) is null
                || (election.Candidates.TryGetValue(other, out var candidate) && candidate.Policy != configured))
            .ToArray();
        return others.Length == 0
            ? null
            : $"It changes when every member runs with the same settings; it waits for {string.Join(", ", others)}";
    }
}
