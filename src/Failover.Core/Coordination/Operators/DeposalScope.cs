using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Operators;

/// <summary>What deposing a leader affects: it ends the member's whole session, and with it every leadership of that member.</summary>
internal static class DeposalScope
{
    /// <summary>The elections other than <paramref name="election"/> that the session leads.</summary>
    public static IReadOnlyList<string> OtherElections(ClusterState state, SessionId leader, string election) =>
        [.. state.Elections.Values.Where(other => other.Leader == leader && other.Name != election).Select(other => other.Name)];

    /// <summary>Why the command's authorization no longer covers deposing that session, or null.</summary>
    public static string? WhyUnauthorized(ClusterState state, SessionId leader, OperatorCommand? command)
    {
        if (command is not OperatorCommand.PromoteMember { AuthorizedAtAuditCount: { } since })
        {
            return null;
        }

        // If records are missing, a promotion cannot be ruled out.
        var (records, session) = (state.Audit.After(since, int.MaxValue), leader.ToString());
        return records.Count < state.Audit.Count - since
            || records.Any(record => record.Verb == AuditVerbs.Promoted && record.Member == session)
            ? $"{leader.Member} was not deposed, because it may lead more elections than when the command was authorized; send it again"
            : null;
    }
}
