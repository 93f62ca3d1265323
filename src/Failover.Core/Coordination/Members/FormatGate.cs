using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>
/// Decides whether the cluster may enter a <see cref="DataFormat"/>, because a member stops at a log command that it does not know.
/// Members that are down do not prevent it; they are rejected when they return with an earlier release.
/// </summary>
internal static class FormatGate
{
    /// <summary>Allows the format, waits for members to reconnect, or returns why the format cannot be used.</summary>
    public static AdmissionVerdict Check(TermContext context, ClusterState state, int format = DataFormat.WithRemovals)
    {
        if (state.Format >= format)
        {
            return AdmissionVerdict.Allow;
        }

        // Only its handshake shows a member's release. A session that does not reconnect expires, which ends the wait.
        if (state.Members.Values.Any(member => member.Session is { } session && context.Links.Of(session.Id) is null))
        {
            return AdmissionVerdict.Wait;
        }

        var older = context.Links.All.Where(link => link.MaxFormat < format).Select(link => link.Id.Member);
        if (older.Distinct().Order(StringComparer.Ordinal).ToArray() is [_, ..] names)
        {
            return AdmissionVerdict.Reject(DataFormat.DescribeOlder(names, format));
        }

        // The voters that commit the entry must be able to apply it, and one without a session may run any release.
        var absent = FindAbsentVoters(context, state);
        if (context.Voters.Count - absent.Count >= VoterSet.QuorumOf(context.Voters.Count))
        {
            return AdmissionVerdict.Allow;
        }

        var deadline = context.Since + context.Settings.Timing.Lease;
        if (context.Now < deadline)
        {
            context.Wake(deadline);
            return AdmissionVerdict.Wait;
        }

        return AdmissionVerdict.Reject(
            $"the release of {OperatorRules.List(absent)} is unknown; a majority of the voters must have a session first");
    }

    /// <summary>Returns the voters that have no session.</summary>
    public static IReadOnlyList<string> FindAbsentVoters(TermContext context, ClusterState state) =>
        [.. context.Voters.Where(voter => state.SessionOf(voter) is null)];
}
