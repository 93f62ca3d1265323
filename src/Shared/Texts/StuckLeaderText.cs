namespace Failover.Shared;

/// <summary>Explains a resignation or handover that the leader does not complete, in the same words for the server and the CLI.</summary>
internal static class StuckLeaderText
{
    public static string Describe(string leader, string election) =>
        $"{leader} has not released {election} yet, probably because a leader service has not stopped";

    /// <summary>A forced promotion is no alternative if the policy requires several approvals.</summary>
    public static string Remedy(string leader) => $"If a leader service ignores cancellation, end the process of {leader}";
}
