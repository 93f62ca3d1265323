using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Log events of coordinator elections, ids 4009 and 4060 to 4079. They are queued, so each states when it occurred.</summary>
internal static partial class ElectionTraceLog
{
    private const string At = " (at {At:O})";

    [LoggerMessage(4009, LogLevel.Debug,
        "Coordinator {Coordinator} of Raft term {RaftTerm} is gone ({Trigger}), {SilenceMs} ms after its last message. {Rank} other " +
        "members go first, so this member campaigns to replace it in {DelayMs} ms" + At)]
    public static partial void CampaigningEarly(
        this ILogger logger, string coordinator, long raftTerm, CampaignTrigger trigger, long silenceMs, int rank, long delayMs,
        DateTimeOffset at);

    [LoggerMessage(4060, LogLevel.Debug,
        "This member campaigns for Raft term {RaftTerm} ({Trigger}, attempt {Attempt}) after waiting {DelayMs} ms. The last coordinator, " +
        "{Coordinator}, has been silent for {SilenceMs} ms" + At)]
    public static partial void CampaignBegan(
        this ILogger logger, long raftTerm, CampaignTrigger trigger, int attempt, long delayMs, string? coordinator, long silenceMs,
        DateTimeOffset at);

    [LoggerMessage(4061, LogLevel.Debug, "{Round} round for Raft term {RaftTerm} began, and needs {Quorum} of {Voters} voters" + At)]
    public static partial void RoundBegan(this ILogger logger, string round, long raftTerm, int quorum, int voters, DateTimeOffset at);

    [LoggerMessage(4062, LogLevel.Debug,
        "{Round} request from {Candidate} for Raft term {RaftTerm}: {Result}. This member is in Raft term {VoterTerm}" + At)]
    public static partial void VoteDecided(
        this ILogger logger, string round, string candidate, long raftTerm, VoteResult result, long voterTerm, DateTimeOffset at);

    [LoggerMessage(4063, LogLevel.Debug, "{Round} request to {Voter} for Raft term {RaftTerm}: {Result}" + At)]
    public static partial void VoteReceived(
        this ILogger logger, string round, string voter, long raftTerm, VoteResult result, DateTimeOffset at);

    [LoggerMessage(4064, LogLevel.Debug,
        "{Round} round for Raft term {RaftTerm} ended: {Outcome}, with {Votes} of the {Quorum} required votes ({GrantedBy})" + At)]
    public static partial void RoundEnded(
        this ILogger logger, string round, long raftTerm, string outcome, int votes, int quorum, string grantedBy, DateTimeOffset at);

    [LoggerMessage(EventId = 4065, Message =
        "This member won Raft term {RaftTerm} ({Trigger}, attempt {Attempt}) after {SilenceMs} ms without a coordinator" + At)]
    public static partial void Elected(
        this ILogger logger, LogLevel level, long raftTerm, CampaignTrigger trigger, int attempt, long silenceMs, DateTimeOffset at);

    [LoggerMessage(4066, LogLevel.Debug, "Sent the first heartbeat of Raft term {RaftTerm} to {Follower}" + At)]
    public static partial void FirstHeartbeatSent(this ILogger logger, long raftTerm, string follower, DateTimeOffset at);

    [LoggerMessage(4067, LogLevel.Debug,
        "Received the first heartbeat of Raft term {RaftTerm} from {Coordinator} after {SilenceMs} ms without a coordinator" + At)]
    public static partial void FirstHeartbeatReceived(
        this ILogger logger, long raftTerm, string coordinator, long silenceMs, DateTimeOffset at);

    [LoggerMessage(EventId = 4068, Message =
        "This member no longer coordinates Raft term {RaftTerm} ({Reason}). A majority last responded {SilenceMs} ms earlier" + At)]
    public static partial void CoordinationEnded(
        this ILogger logger, LogLevel level, long raftTerm, ResignationReason reason, long silenceMs, DateTimeOffset at);

    [LoggerMessage(4069, LogLevel.Debug,
        "This member had a majority for Raft term {RaftTerm}, but the victory was discarded ({Reason}) after {SilenceMs} ms without a " +
        "coordinator" + At)]
    public static partial void VictoryDiscarded(this ILogger logger, long raftTerm, string reason, long silenceMs, DateTimeOffset at);

    [LoggerMessage(4070, LogLevel.Information,
        "Coordinator {Coordinator} of Raft term {RaftTerm} is alive after {SilenceMs} ms of silence, so this member stops campaigning" +
        At)]
    public static partial void CoordinatorReturned(
        this ILogger logger, string coordinator, long raftTerm, long silenceMs, DateTimeOffset at);

    [LoggerMessage(4071, LogLevel.Debug,
        "This member is in Raft term {RaftTerm}, and its log ends with entry {LastIndex} of Raft term {LastTerm}. Its election timer has " +
        "{RemainingMs} of {TimeoutMs} ms left" + At)]
    public static partial void VoterState(
        this ILogger logger, long raftTerm, long lastIndex, long lastTerm, long remainingMs, long timeoutMs, DateTimeOffset at);
}
