using Failover.Elections;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Describes what an approved drain has not moved, and the command that helps. Pure.</summary>
internal static class DrainTexts
{
    private const int MaxNames = 10;

    public static string List(IEnumerable<string> elections) =>
        OperatorRules.List([.. elections.Take(MaxNames + 1).Select(ElectionNames.Display)]);

    public static string NoSuccessor(IEnumerable<string> elections) => $"no other member can take over {List(elections)}";

    /// <summary>The failure of a drain that has elections without a standby.</summary>
    public static string MissingStandby(ClusterState state, string member, string[] elections)
    {
        var problem = state.Members.GetValueOrDefault(member)?.Drained is null
            ? $"{member} is not drained, because {NoSuccessor(elections)}"
            : $"{member} is drained, but {NoSuccessor(elections)}. Run 'failover undrain {member}' to keep the work running";
        string[] vacant = [.. elections.Where(name => state.Elections.GetValueOrDefault(name) is { IsVacant: true })];
        if (vacant.Length > 0)
        {
            problem += $". The work of {List(vacant)} has stopped; restart it with 'failover approve --member {member}'";
        }

        // Only the explanation of a single election lists its candidates.
        return $"{problem}. See why no standby is eligible with 'failover explain {elections[0]}', and repeat the command when one is. " +
            $"If {member} is the only candidate on purpose, run 'failover pause {Select(state, member, elections)} --reason TEXT' first. " +
            $"After the maintenance, undrain {member}, resume, and approve any request that opens";
    }

    /// <summary>The failure of a drain after which elections have no leader.</summary>
    public static string Vacancies(ClusterState state, string member, ElectionState[] vacant)
    {
        string[] names = [.. vacant.Select(election => election.Name)];
        var step = vacant.Any(election => election.Request is { Candidate: not null })
            ? $"Review and decide with 'failover approve --member {member}'"
            : $"See why with 'failover explain {Select(state, member, names)}'";
        var cause = state.Members.GetValueOrDefault(member)?.Drained is null ? "is not running, which" : "is drained, but that";
        return $"{member} {cause} leaves {CountText.Of(names.Length, "election")} without a leader: {List(names)}. {step}";
    }

    /// <summary>Ends the message of a successful drain. Empty if the member keeps nothing.</summary>
    public static string Kept(ElectionState[] kept)
    {
        if (kept.Length == 0)
        {
            return "";
        }

        var mayNeedApproval = kept.Any(election => DrainAftermath.IsGuarded(election.Policy));
        var warning = mayNeedApproval ? ", where a successor may need approval later" : "";
        return $"; it still leads {List(kept.Select(election => election.Name))}{warning}";
    }

    /// <summary>The CLI's selector for the elections. It names sets and groups, because a key is reworded for display.</summary>
    private static string Select(ClusterState state, string member, string[] elections)
    {
        var names = elections.Select(name => state.FindPartition(name)?.Set ?? NameSyntax.GroupOf(name) ?? name).Distinct();
        return $"{string.Join(',', names.Take(MaxNames))} --member {member}";
    }
}
