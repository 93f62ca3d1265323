using System.Net;
using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events of consensus and storage.</summary>
internal static partial class ConsensusLogMessages
{
    [LoggerMessage(4000, LogLevel.Information,
        "The log is open in {Directory} (Raft term {RaftTerm}, last entry {LastIndex}, committed {CommitIndex}, " +
        "snapshot {SnapshotIndex}).")]
    public static partial void LogOpened(
        this ILogger logger,
        string directory,
        long raftTerm,
        long lastIndex,
        long commitIndex,
        long snapshotIndex);

    [LoggerMessage(4001, LogLevel.Critical, "The replicated log failed; this member no longer takes part in consensus.")]
    public static partial void LogFailed(this ILogger logger, Exception error);

    [LoggerMessage(4004, LogLevel.Warning,
        "The log did not close within {Limit}; its data directory stays locked until the process exits.")]
    public static partial void CloseTimedOut(this ILogger logger, LogDuration limit);

    [LoggerMessage(4005, LogLevel.Warning, "The log did not close cleanly.")]
    public static partial void CloseFailed(this ILogger logger, Exception error);

    [LoggerMessage(4022, LogLevel.Information, "The voters are now {Members} (voter set {Generation}); this member {Standing}.")]
    public static partial void TakesOver(this ILogger logger, long generation, string members, string standing);

    [LoggerMessage(4023, LogLevel.Warning,
        "This member was recovered: it is now the only voter, with everything that it had stored up to entry {Index}. Add the other " +
        "members again with empty data directories.")]
    public static partial void Recovered(this ILogger logger, long index);

    [LoggerMessage(4024, LogLevel.Error,
        "Member '{Member}' reports that the cluster was recovered without this member, which has stopped serving and keeps its data. " +
        "To rejoin, stop this member, move its data directory away and start it with Failover:Join and Failover:ListenAddress. " +
        "If the recovery was a mistake, see docs/operations/disaster-recovery.md#undo-a-recovery")]
    public static partial void HistoryAbandoned(this ILogger logger, string member);

    [LoggerMessage(4030, LogLevel.Warning,
        "Member '{Member}' at {Address} has the same ClusterId but an unrelated history, and is ignored. It belongs to another " +
        "installation, was recovered by a release before 1.0, or one of the two was bootstrapped on an empty data directory. If " +
        "this member has lost its data, stop it now and see docs/operations/disaster-recovery.md")]
    public static partial void UnrelatedHistory(this ILogger logger, string member, EndPoint address);

    [LoggerMessage(4034, LogLevel.Warning,
        "This member has an empty data directory, and has reached only the non-voting member '{Member}', whose state may be outdated. " +
        "It waits for a voter. If this lasts, check that a current voter is running, reachable and listed in Join")]
    public static partial void WaitsForVoter(this ILogger logger, string member);

    [LoggerMessage(4031, LogLevel.Error,
        "This member bootstrapped a new cluster on an empty data directory, but member '{Member}' has a cluster that awaits it as a " +
        "replaced voter. It stops leading and rejoins that cluster. To prevent this, replace Failover:Members with Failover:Join.")]
    public static partial void BootstrappedByMistake(this ILogger logger, string member);

    [LoggerMessage(4032, LogLevel.Warning, "The cluster {Change}; this member now follows the history of member '{Member}'.")]
    public static partial void HistorySwitched(this ILogger logger, string change, string member);

    [LoggerMessage(4033, LogLevel.Information, "This member was removed in voter set {Generation}, and continues as a non-voting member.")]
    public static partial void StartsAsRemoved(this ILogger logger, long generation);

    [LoggerMessage(4025, LogLevel.Information,
        "The configured members are {Configured}, but operators have changed the voters to {Voters}. Use 'failover members' to change " +
        "the voters; the settings no longer determine them.")]
    public static partial void VotersAreOthers(this ILogger logger, string configured, string voters);

    [LoggerMessage(4006, LogLevel.Debug, "The election timeout is now {Lower} to {Upper}.")]
    public static partial void PaceChanged(this ILogger logger, LogDuration lower, LogDuration upper);

    [LoggerMessage(4007, LogLevel.Warning,
        "{Path} does not match its checksum; the recorded storage epochs of the other members are discarded.")]
    public static partial void PeersForgotten(this ILogger logger, string path);

    [LoggerMessage(4008, LogLevel.Warning,
        "{Path} could not be written; the recorded storage epochs of the other members are lost if this process exits now.")]
    public static partial void PeersNotWritten(this ILogger logger, string path, Exception error);

    [LoggerMessage(4010, LogLevel.Warning,
        "This member resigned as coordinator: its driver thread has been blocked for {BusyFor}. Check for a blocking log provider or " +
        "metrics listener, and whether the machine is overloaded. With many thousands of elections, raise " +
        "Failover:ElectionTimeoutUpper and Failover:LeaseDuration.")]
    public static partial void GaveUpHung(this ILogger logger, LogDuration busyFor);

    [LoggerMessage(4014, LogLevel.Warning,
        "This member resigned as coordinator: a write to the disk of {Directory} has been pending for {BusyFor}.")]
    public static partial void GaveUpOnDisk(this ILogger logger, string directory, LogDuration busyFor);

    [LoggerMessage(4011, LogLevel.Warning,
        "The fastest round trip to a majority of the voters took {RoundTrip} ms, which is too long for these settings and delays " +
        "coordinator failover. If ping is much faster, the members are overloaded or throttled and need more CPU time. Otherwise, on all " +
        "members, set Failover:RequestTimeout and Failover:ConnectTimeout to {Step}, Failover:ElectionTimeoutLower to {Lower}, " +
        "Failover:ElectionTimeoutUpper to {Upper} and Failover:LeaseDuration to {Lease}.")]
    public static partial void MembersAreFarApart(
        this ILogger logger,
        int roundTrip,
        TimeSpan step,
        TimeSpan lower,
        TimeSpan upper,
        TimeSpan lease);

    [LoggerMessage(4012, LogLevel.Information, "This cluster continues the history of member {Member}, up to entry {Index}.")]
    public static partial void HistoryTaken(this ILogger logger, string member, long index);

    [LoggerMessage(4013, LogLevel.Error,
        "Member {Member} sent Raft term {PeerRaftTerm}, implausibly far beyond {RaftTerm}; its messages are rejected. Stop it, find the " +
        "cause, and replace its data directory: see docs/operations/disaster-recovery.md#replace-a-lost-data-directory")]
    public static partial void RaftTermRefused(this ILogger logger, string member, long peerRaftTerm, long raftTerm);

    [LoggerMessage(4020, LogLevel.Warning,
        "The disk of {Directory} is unresponsive: {Disk} has not finished a write for {Seconds:0} s, and reports no error. Until it " +
        "recovers, this member cannot vote, coordinate or store anything. Check the disk, or the server that hosts the volume.")]
    public static partial void DiskHangs(this ILogger logger, string directory, string disk, double seconds);

    [LoggerMessage(4021, LogLevel.Information, "The disk of {Directory} ({Disk}) is completing writes again after {Seconds:0} s.")]
    public static partial void DiskAnswers(this ILogger logger, string directory, string disk, double seconds);
}
