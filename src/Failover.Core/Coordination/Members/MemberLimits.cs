using Failover.Shared;

namespace Failover.Coordination.Members;

/// <summary>
/// Limits on what the coordinator stores for other members. They are far above normal use, and keep a faulty or malicious member from
/// exhausting the coordinator's memory or filling the log.
/// </summary>
internal static class MemberLimits
{
    /// <summary>
    /// The maximum number of elections in a cluster. Elections are permanent, and each adds a little time to every decision.
    /// </summary>
    public const int Elections = 50_000;

    /// <summary>The maximum total size of one member's pending operator commands, in bytes.</summary>
    public const int WaitingCommandBytes = 32 * 1024 * 1024;

    /// <summary>The maximum size of one operator command, in bytes. The longest valid reason is about a tenth of this.</summary>
    public const int CommandBytes = 64 * 1024;

    /// <summary>The maximum number of queries per channel that wait for an entry. Further queries get an immediate response.</summary>
    public const int Queries = 1_000;

    /// <summary>The maximum number of unconfirmed renewals per channel. A further renewal replaces the last.</summary>
    public const int Renewals = 100;

    /// <summary>The maximum number of unacknowledged confirmations per channel. The oldest are discarded.</summary>
    public const int Confirmations = 10_000;

    /// <summary>The maximum number of concurrent handshake probes per member.</summary>
    public const int Probes = 100;

    /// <summary>How many members' ended sessions are kept as evidence. Non-voting members may use a new name at every start.</summary>
    public const int EndedSessions = 1_000;

    /// <summary>The maximum size of a handshake message, in bytes. It leaves room for the maximum number of labels.</summary>
    public const int HandshakeBytes = 128 * 1024;

    /// <summary>The maximum session number. A much higher one could make the member's next session number overflow.</summary>
    public const long Incarnation = 1L << 53;

    /// <summary>Truncates a reason to the length that members may send.</summary>
    public static string? Shorten(string? reason) => reason is null ? null : PlainText.Shorten(reason, CommandLimits.Reason);
}
