using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events of all members' sessions and of coordination. Event ids 2000 to 2999, which never change their meaning.</summary>
internal static partial class SessionLog
{
    /// <summary>The source generator allows only one message per event id.</summary>
    private static readonly Action<ILogger, string, string, long, VacancyCause, Exception?> PromotedAfterUnknownTime =
        LoggerMessage.Define<string, string, long, VacancyCause>(
            LogLevel.Information,
            new EventId(2200, nameof(Promoted)),
            "Election {Election}: {Member} was promoted in term {Term} ({Cause}).");

    [LoggerMessage(2000, LogLevel.Information, "Session of member {Member} opened, incarnation {Incarnation}.")]
    public static partial void SessionOpened(this ILogger logger, string member, long incarnation);

    [LoggerMessage(EventId = 2001, Message = "Session of member {Member}, incarnation {Incarnation}, closed: {Reason}.")]
    public static partial void SessionClosed(this ILogger logger, LogLevel level, string member, long incarnation, string reason);

    [LoggerMessage(2003, LogLevel.Information, "Connected to coordinator {Coordinator}.")]
    public static partial void ConnectedToCoordinator(this ILogger logger, string coordinator);

    [LoggerMessage(EventId = 2004, Message = "Lost coordinator {Coordinator}: {Reason}.")]
    public static partial void LostCoordinator(this ILogger logger, LogLevel level, string coordinator, string reason);

    [LoggerMessage(2100, LogLevel.Information, "This member is the coordinator in Raft term {RaftTerm}.")]
    public static partial void BecameCoordinator(this ILogger logger, long raftTerm);

    [LoggerMessage(2101, LogLevel.Information, "This member is no longer the coordinator (Raft term {RaftTerm}).")]
    public static partial void CeasedCoordinator(this ILogger logger, long raftTerm);

    [LoggerMessage(2105, LogLevel.Information,
        "This member is both leader and coordinator, so it hands coordination (Raft term {RaftTerm}) to a member that does not lead.")]
    public static partial void SteppedDown(this ILogger logger, long raftTerm);

    [LoggerMessage(EventId = 2103, Message = "Member {Member} disconnected: {Reason}.")]
    public static partial void MemberDisconnected(this ILogger logger, LogLevel level, string member, string reason);

    [LoggerMessage(2104, LogLevel.Information, "Probe of member {Member}: {Result}.")]
    public static partial void Probed(this ILogger logger, string member, string result);

    [LoggerMessage(2200, LogLevel.Information,
        "Election {Election}: {Member} was promoted in term {Term} ({Cause}), after {VacancyMilliseconds:0} ms without a leader.")]
    public static partial void Promoted(
        this ILogger logger, string election, string member, long term, VacancyCause cause, double vacancyMilliseconds);

    /// <summary>Logs event 2200, without a duration if that is unknown.</summary>
    public static void Promoted(this ILogger logger, string election, string member, long term, VacancyCause cause, TimeSpan? withoutLeader)
    {
        if (withoutLeader is { } known)
        {
            logger.Promoted(election, member, term, cause, known.TotalMilliseconds);
        }
        else
        {
            PromotedAfterUnknownTime(logger, election, member, term, cause, null);
        }
    }

    [LoggerMessage(EventId = 2201, Message = "Election {Election}: no leader after term {Term} ({Cause}); last leader: {Member}.")]
    public static partial void Vacated(this ILogger logger, LogLevel level, string election, long term, VacancyCause cause, string member);

    [LoggerMessage(
        EventId = 2205, Message = "{Count} elections are vacant ({Causes}); last leader: {Members}. Enable Debug logging to list them.")]
    public static partial void ManyVacated(this ILogger logger, LogLevel level, int count, string causes, string members);

    [LoggerMessage(2202, LogLevel.Information, "Election {Election}: handover of term {Term} from {From} to {To} requested: {Reason}.")]
    public static partial void HandOverRequested(
        this ILogger logger, string election, long term, string from, string to, string reason);

    [LoggerMessage(2204, LogLevel.Warning, "Election {Election}: handover of term {Term} was abandoned: {Reason}.")]
    public static partial void HandOverAborted(this ILogger logger, string election, long term, string reason);

    [LoggerMessage(2206, LogLevel.Error, "This member is not a candidate of {Name}: {Reason}.")]
    public static partial void EnrolmentRejected(this ILogger logger, string name, string reason);

    [LoggerMessage(2207, LogLevel.Warning, "{Warning}")]
    public static partial void NamesDifferInCase(this ILogger logger, string warning);

    [LoggerMessage(2300, LogLevel.Debug, "A command in entry {Index} no longer applies and was ignored: {Reason}.")]
    public static partial void CommandRefused(this ILogger logger, long index, string reason);

    [LoggerMessage(EventId = 2301, Message = "A log entry was not committed: {Reason}")]
    public static partial void EntryRefused(this ILogger logger, LogLevel level, string reason);

    [LoggerMessage(2302, LogLevel.Error, "Proposing a log entry failed before it was appended.")]
    public static partial void EntryFailed(this ILogger logger, Exception error);
}
