namespace Failover.Shared;

/// <summary>
/// Computes the time without a leader. A vacancy is recorded only when the leader's failure has been detected, so the time to detect it is
/// added to the recorded duration.
/// </summary>
internal static class VacancyTime
{
    /// <summary>Whether the leader had stopped before the coordinator noticed. Otherwise the leader itself ended its leadership.</summary>
    public static bool IsDetected(VacancyCause? cause) =>
        cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired or VacancyCause.SessionReplaced;

    /// <summary>The time without a leader in milliseconds, or null if the time to detect the failure is unknown.</summary>
    public static double? TotalMs(VacancyCause cause, double vacantMs, double? detectionMs) =>
        vacantMs + (detectionMs ?? (IsDetected(cause) ? null : 0));

    /// <summary>
    /// Whether the leader released its leadership, and the log has no time for the gap before this term. The release and the promotion are
    /// then usually one entry, although the successor starts some milliseconds after its predecessor has stopped.
    /// </summary>
    public static bool IsUnmeasured(TermRecord term) =>
        term is { VacantMs: < 1, DetectionMs: null, Cause: not VacancyCause.FirstElection } && !IsDetected(term.Cause);

    /// <summary>When the current leadership began, or the last leader was lost, as far as that is known.</summary>
    public static DateTimeOffset Since(ElectionStatus election) => election.Since.AddMilliseconds(-election.DetectionMs ?? 0);

    /// <summary>Describes the time without a leader of a vacancy that was recorded some time ago, and is still open.</summary>
    public static string Describe(ElectionStatus election, TimeSpan recordedAgo, Func<TimeSpan, string> format) =>
        TotalMs(election.Cause, recordedAgo.TotalMilliseconds, election.DetectionMs) is { } total
            ? format(TimeSpan.FromMilliseconds(total))
            : $"at least {format(recordedAgo)}";
}
