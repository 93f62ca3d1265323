using Failover.Elections;

namespace Failover.Transport;

/// <summary>Decides which streams may connect members of different histories.</summary>
internal static class HistoryRules
{
    /// <summary>Returns the error that rejects a stream, or null if it may be opened.</summary>
    /// <remarks>
    /// A probe only identifies a process, and a member reads another history's state to decide whether it must move there. An abandoned
    /// member serves that state to no one.
    /// </remarks>
    public static HandshakeException? FindRejection(HistoryVerdict verdict, StreamKind kind) =>
        verdict == HistoryVerdict.Compatible || kind == StreamKind.Probe
        || (kind == StreamKind.State && verdict != HistoryVerdict.Abandoned)
            ? null
            : Reject(verdict);

    /// <summary>Returns the error for a peer whose history is not compatible, worded for this member's log.</summary>
    public static HandshakeException Reject(HistoryVerdict verdict) => verdict switch
    {
        HistoryVerdict.Undecided => new("this member is still reading its data directory", ResponseCode.NotServing),
        HistoryVerdict.Abandoned => new("a recovery has replaced this member's history", ResponseCode.HistoryAbandoned),
        HistoryVerdict.Older => new("it belongs to a history that a recovery has replaced", ResponseCode.OtherHistory),
        HistoryVerdict.Newer => new("it belongs to a history that was recovered later than this member's", ResponseCode.OtherHistory),
        _ => new(
            "it belongs to an unrelated history: another installation with the same ClusterId, or a cluster that was bootstrapped again",
            ResponseCode.OtherHistory),
    };

    /// <summary>
    /// Removes the storage epochs that belong to another history: they describe another data directory, and must stop no voter.
    /// </summary>
    public static EpochExchange Filter(EpochExchange epochs, HistoryVerdict verdict) =>
        verdict == HistoryVerdict.Compatible ? epochs : default(EpochExchange) with { Bootstrap = epochs.Bootstrap };
}
