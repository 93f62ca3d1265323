using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events of all members' sessions and of coordination. Event ids 2000 to 2999, which never change their meaning.</summary>
internal static partial class SessionLog
{
    [LoggerMessage(EventId = 2000, Message = "Member {Member} is up (incarnation {Incarnation}).")]
    public static partial void SessionOpened(this ILogger logger, LogLevel level, string member, long incarnation);

    [LoggerMessage(EventId = 2001, Message = "Member {Member} (incarnation {Incarnation}) is down: {Reason}.")]
    public static partial void SessionClosed(this ILogger logger, LogLevel level, string member, long incarnation, string reason);

    [LoggerMessage(EventId = 2003, Message = "Connected to coordinator {Coordinator}.")]
    public static partial void ConnectedToCoordinator(this ILogger logger, LogLevel level, string coordinator);

    [LoggerMessage(EventId = 2004, Message = "Lost the connection to coordinator {Coordinator}: {Reason}.")]
    public static partial void LostCoordinator(this ILogger logger, LogLevel level, string coordinator, string reason);

    [LoggerMessage(2005, LogLevel.Warning,
        "This member has an alert receiver, but coordinator {Coordinator} has none. Only the coordinator reports elections and voters, " +
        "so the receiver misses those notifications. Set Failover:Alerts on every voter.")]
    public static partial void CoordinatorLacksAlertReceiver(this ILogger logger, string coordinator);

    [LoggerMessage(EventId = 2100, Message = "This member is the coordinator in Raft term {RaftTerm}.")]
    public static partial void BecameCoordinator(this ILogger logger, LogLevel level, long raftTerm);

    [LoggerMessage(EventId = 2101, Message = "This member is no longer the coordinator (Raft term {RaftTerm}).")]
    public static partial void CeasedCoordinator(this ILogger logger, LogLevel level, long raftTerm);

    [LoggerMessage(2105, LogLevel.Information,
        "This member steps down as the coordinator of Raft term {RaftTerm}, because it is also a leader.")]
    public static partial void SteppedDown(this ILogger logger, long raftTerm);

    [LoggerMessage(2103, LogLevel.Debug, "Member {Member} disconnected: {Reason}.")]
    public static partial void MemberDisconnected(this ILogger logger, string member, string reason);

    [LoggerMessage(2104, LogLevel.Debug, "Probed the address of member {Member}. Result: {Result}.")]
    public static partial void Probed(this ILogger logger, string member, string result);

    [LoggerMessage(EventId = 2200, Message =
        "Election {Election}: {Member} leads in term {Term}. It was promoted after {VacancyMilliseconds:0} ms ({Cause}).")]
    public static partial void Promoted(
        this ILogger logger, LogLevel level, string election, string member, long term, VacancyCause cause, double vacancyMilliseconds);

    [LoggerMessage(EventId = 2201, Message =
        "Election {Election}: there is no leader after term {Term}. The last leader was {Member} ({Cause}{Detail}).")]
    public static partial void Vacated(
        this ILogger logger, LogLevel level, string election, long term, string member, VacancyCause cause, string detail);

    [LoggerMessage(EventId = 2205, Message = "{Count} elections have no leader. The last leader was {Members} ({Causes}).")]
    public static partial void ManyVacated(this ILogger logger, LogLevel level, int count, string members, string causes);

    [LoggerMessage(EventId = 2220, Message = "{Change} {Count} elections ({Elections}).")]
    public static partial void ManyChanged(this ILogger logger, LogLevel level, string change, int count, string elections);

    [LoggerMessage(2202, LogLevel.Debug, "Election {Election}: handover of term {Term} from {From} to {To} requested: {Reason}.")]
    public static partial void HandOverRequested(
        this ILogger logger, string election, long term, string from, string to, string reason);

    [LoggerMessage(EventId = 2204, Message = "Election {Election}: the handover in term {Term} was abandoned: {Reason}.")]
    public static partial void HandOverAborted(this ILogger logger, LogLevel level, string election, long term, string reason);

    [LoggerMessage(2206, LogLevel.Error, "This member is not a candidate of {Name}: {Reason}.")]
    public static partial void EnrolmentRejected(this ILogger logger, string name, string reason);

    [LoggerMessage(2207, LogLevel.Warning, "{Warning}")]
    public static partial void NamesDifferInCase(this ILogger logger, string warning);

    [LoggerMessage(2208, LogLevel.Warning,
        "The election {Election} has the name of an election group, but is not part of it. Commands on that name apply only to the " +
        "election; append '~*' to select the group. If the election is a mistake, stop its candidates and run 'failover remove-election'.")]
    public static partial void ElectionHidesGroup(this ILogger logger, string election);

    [LoggerMessage(2300, LogLevel.Debug, "A command in entry {Index} no longer applies and was ignored: {Reason}.")]
    public static partial void CommandRefused(this ILogger logger, long index, string reason);

    [LoggerMessage(EventId = 2301, Message = "A log entry was not committed: {Reason}")]
    public static partial void EntryRefused(this ILogger logger, LogLevel level, string reason);

    [LoggerMessage(2302, LogLevel.Error, "Proposing a log entry failed before it was appended.")]
    public static partial void EntryFailed(this ILogger logger, Exception error);
}
