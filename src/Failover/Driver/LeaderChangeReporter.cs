using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Logs new leaders and vacancies: of all elections on a voter, and otherwise of the application's elections. It compares states
/// instead of following events, so that it also covers a snapshot. For the loop thread only.
/// </summary>
/// <param name="context">The member.</param>
/// <param name="isOwn">Whether the application has an election.</param>
/// <param name="coordinatorLogger">Logs events 2200, 2201 and 2205, which replace 1002, 1003 and 1006 on the coordinator.</param>
/// <param name="logger">Logs the other events.</param>
internal sealed class LeaderChangeReporter(DriverContext context, Func<string, bool> isOwn, ILogger coordinatorLogger, ILogger logger)
{
    private const string VacancyKind = "vacancy";

    /// <summary>The elections as they were last reported; null until this member has caught up.</summary>
    private ElectionTable? _reported;

    /// <summary>Reports an applied entry or snapshot. Of the history that a starting member replays, only the result is logged.</summary>
    /// <returns>Whether a leader, a vacancy or a handover changed.</returns>
    public bool Report(ClusterState state, IReadOnlyList<ClusterEvent> events, bool isNew, bool isCoordinator)
    {
        var isFirst = _reported is null;
        var hasSession = state.SessionOf(context.Self)?.Process == context.Settings.Session.Process;
        if (isFirst && !isNew && !isCoordinator && !hasSession)
        {
            return false;
        }

        var before = _reported ?? ElectionTable.Empty;
        _reported = state.Elections;
        var names = state.Elections.FindChanged(before);
        if (names.Count == 0)
        {
            return false;
        }

        var isVoter = state.VotersOr(context.Settings.Coordinator.Members).Contains(context.Self);
        var vacated = events.OfType<ClusterEvent.Vacated>().ToLookup(change => change.Election, change => change.Reason);
        var promoted = events.OfType<ClusterEvent.Promoted>().Select(change => change.Election).ToHashSet();
        var hasChanged = false;
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            var known = before.GetValueOrDefault(name);
            var election = state.Elections.GetValueOrDefault(name);
            if (election is not { Term: > 0 } || !(isVoter || isOwn(name)))
            {
                // A group's election disappears with its last candidate, which is no vacancy.
                context.Changes.Withdraw(VacancyKind, name);
                context.Changes.SetInProgress(name, false);
                continue;
            }

            hasChanged |= IsInProgress(known) != IsInProgress(election);
            if (known?.Term != election.Term || known.Leader != election.Leader)
            {
                hasChanged = true;
                context.Changes.Withdraw(VacancyKind, name);
                context.Changes.Add(Describe(election, known));
            }

            // The approvals of one incident arrive in several commands, whose promotions belong in one summary.
            var mayHaveMoreApprovals = known?.Request is not null && !election.IsVacant && state.Elections.Count > 1;
            context.Changes.SetInProgress(name, mayHaveMoreApprovals || IsInProgress(election));
        }

        return hasChanged;

        ElectionChange Describe(ElectionState election, ElectionState? known)
        {
            if (election.IsVacant)
            {
                return Vacancy(election, isCoordinator);
            }

            if (isFirst && !promoted.Contains(election.Name))
            {
                return Leader(election, isPromotion: false);
            }

            if (FailoverLog.PreviousLeaderOf(election) is null)
            {
                return Leader(election, isPromotion: isCoordinator);
            }

            return Failover(election, vacated[election.Name].LastOrDefault() ?? known?.Reason, isCoordinator);
        }
    }

    private static bool IsInProgress(ElectionState? election) =>
        election is { IsVacant: true, Request: null, Pause: null } or { IsVacant: false, HandOver: not null };

    /// <summary>The reason for a detected failure only repeats its cause.</summary>
    private static string? ReasonOf(ElectionState election, string? reason) =>
        VacancyTime.IsDetected(election.Cause) ? null : LogText.Of(reason)?.TrimEnd('.');

    private static string DetailOf(string? reason) => string.IsNullOrEmpty(reason) ? "" : $": {reason}";

    /// <summary>Lists the distinct values, with their counts if there are several.</summary>
    private static string Tally(IReadOnlyList<ElectionChange> changes, Func<ElectionState, string?> select)
    {
        var counts = changes.CountBy(change => select(change.State!) ?? "unknown")
            .OrderBy(count => count.Key, StringComparer.Ordinal)
            .ToArray();
        return counts.Length == 1 ? counts[0].Key : NameList.Of([.. counts.Select(count => $"{count.Key} for {count.Value}")]);
    }

    private static string CausesOf(IReadOnlyList<ElectionChange> changes)
    {
        var causes = Tally(changes, election => $"{election.Cause}");
        var reason = changes[0].Reason;
        return changes.All(change => change.Reason == reason) ? causes + DetailOf(reason) : causes;
    }

    /// <summary>Describes a first leader, or one from before this member started. Event 1000 already covers this member itself.</summary>
    private ElectionChange Leader(ElectionState election, bool isPromotion)
    {
        var leader = election.Leader!.Value.Member;
        return new("leader", election.Name, leader == context.Self ? LogLevel.Debug : LogLevel.Information, Log, LogSummary)
        {
            State = election,
        };

        void Log(LogLevel level)
        {
            if (isPromotion)
            {
                coordinatorLogger.Promoted(
                    level, election.Name, leader, election.Term, election.Cause, FailoverLog.VacancyMsOf(election) ?? 0);
            }
            else
            {
                logger.LeaderChanged(level, election.Name, leader, election.Term);
            }
        }

        void LogSummary(LogLevel level, IReadOnlyList<ElectionChange> all)
        {
            var leaders = Tally(all, each => each.Leader?.Member);
            logger.ManyHaveLeaders(level, all.Count, leaders);
        }
    }

    private ElectionChange Failover(ElectionState election, string? recordedReason, bool isCoordinator)
    {
        var reason = ReasonOf(election, recordedReason);
        var isOwnRestart = election.Leader?.Member == context.Self && FailoverLog.PreviousLeaderOf(election) == context.Self;
        var severity = isOwnRestart ? Severity.OfRoutine(Severity.IsExpected(election.Cause)) : Severity.Of(election.Cause);
        return new("failover", election.Name, severity, Log, LogSummary) { State = election, Reason = reason };

        void Log(LogLevel level) =>
            (isCoordinator ? coordinatorLogger : logger).FailedOver(level, isCoordinator, election, DetailOf(reason));

        void LogSummary(LogLevel level, IReadOnlyList<ElectionChange> all)
        {
            var (leaders, previous) = (Tally(all, each => each.Leader?.Member), Tally(all, FailoverLog.PreviousLeaderOf));
            var causes = CausesOf(all);
            var isMeasured = all.All(change => FailoverLog.VacancyMsOf(change.State!) is not null);
            var longestMs = all.Max(change => FailoverLog.VacancyMsOf(change.State!) ?? change.State!.Last!.VacantMs);
            if (!isMeasured && longestMs < 1)
            {
                logger.ManyFailedOver(level, all.Count, leaders, previous, causes);
                return;
            }

            logger.ManyFailedOver(level, all.Count, leaders, previous, causes, isMeasured ? "up to" : "more than", longestMs);
        }
    }

    private ElectionChange Vacancy(ElectionState election, bool isCoordinator)
    {
        // A stopping member may not see the promotion of its successor.
        var severity = context.IsStopping ? Severity.OfRoutine(Severity.IsExpected(election.Cause)) : Severity.Of(election.Cause);
        var reason = ReasonOf(election, election.Reason);
        return new(VacancyKind, election.Name, severity, Log, LogSummary) { State = election, Reason = reason };

        void Log(LogLevel level)
        {
            var (last, detail) = (election.Last?.Leader.Member ?? "unknown", DetailOf(reason));
            if (isCoordinator)
            {
                coordinatorLogger.Vacated(level, election.Name, election.Term, last, election.Cause, detail);
            }
            else
            {
                logger.BecameVacant(level, election.Name, election.Term, last, election.Cause, detail);
            }
        }

        void LogSummary(LogLevel level, IReadOnlyList<ElectionChange> all)
        {
            var (last, causes) = (Tally(all, each => each.Last?.Leader.Member), CausesOf(all));
            if (isCoordinator)
            {
                coordinatorLogger.ManyVacated(level, all.Count, last, causes);
            }
            else
            {
                logger.ManyBecameVacant(level, all.Count, last, causes);
            }
        }
    }
}
