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
        var selection = Select(state, member, elections);
        var problem = state.Members.GetValueOrDefault(member)?.Drained is null
            ? $"{member} is not drained, because {NoSuccessor(elections)}"
            : $"{member} is drained, but {NoSuccessor(elections)}. Run 'failover undrain {member}' to keep the work running";
        return $"{problem}. See why with 'failover explain {selection}', and repeat the command when a standby is eligible. " +
            $"If {member} is the only candidate on purpose, run 'failover pause {selection} --reason TEXT' first. " +
            $"After the maintenance, undrain {member}, resume, and approve any request that opens";
    }

    /// <summary>The failure of a drain after which elections have no leader.</summary>
    public static string Vacancies(ClusterState state, string member, ElectionState[] vacant)
    {
        string[] names = [.. vacant.Select(election => election.Name)];
        var step = vacant.Any(election => election.Request is { Candidate: not null })
            ? $"Review and decide with 'failover approve --member {member}'"
            : $"See why with 'failover explain {Select(state, member, names)}'";
        return $"{member} is drained, but that leaves {CountText.Of(names.Length, "election")} without a leader: {List(names)}. {step}";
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
