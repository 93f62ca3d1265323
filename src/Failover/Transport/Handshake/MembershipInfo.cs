namespace Failover.Transport;

/// <summary>The voter set that a process currently uses. It can change at run time.</summary>
/// <param name="HasVote">Whether the process is in that set.</param>
/// <param name="Generation">The sequence number of the set. The configured set is the first.</param>
/// <param name="ListId">The id of the set; null for the configured set, which is identified by its member names.</param>
internal readonly record struct MembershipInfo(bool HasVote, long Generation = MembershipInfo.First, string? ListId = null)
{
    /// <summary>The generation of the configured voter set, reported by a member that knows no later one.</summary>
    public const long First = 1;

    /// <summary>Reported by a member without a data directory, which can never become a voter.</summary>
    public const long None = 0;
}
