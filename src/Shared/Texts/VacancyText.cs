namespace Failover.Shared;

/// <summary>Human-readable vacancy causes. Machine-readable output uses the names of <see cref="VacancyCause"/>.</summary>
internal static class VacancyText
{
    /// <summary>Describes why a leadership ended or has not started.</summary>
    public static string Of(VacancyCause cause) => cause switch
    {
        VacancyCause.FirstElection => "first election",
        VacancyCause.CrashConfirmed => "crash confirmed",
        VacancyCause.LeaseExpired => "lease expired",
        VacancyCause.Resigned => "resigned",
        VacancyCause.HandedOver => "handed over",
        VacancyCause.Unhealthy => "leader unhealthy",
        VacancyCause.ServiceFailed => "leader service failed",
        VacancyCause.SessionReplaced => "leader rejoined",
        VacancyCause.Goodbye => "leader shut down",
        VacancyCause.Operator => "leadership ended by an operator",
        _ => cause.ToString(),
    };

    /// <summary>For example <c>paused by alice (data migration)</c>.</summary>
    public static string Of(Pause pause) => $"paused by {pause.By.Actor}{(pause.By.Reason is null ? "" : $" ({pause.By.Reason})")}";

    /// <summary>Describes the vacancy before a term. A release that was followed by a gap is not shown as a handover.</summary>
    public static string Before(VacancyCause cause, double? vacantMs) =>
        cause == VacancyCause.HandedOver && vacantMs > 0 ? WhileVacant(cause) : Of(cause);

    /// <summary>Describes an ongoing vacancy. A handover is reported as "released", because there is no successor yet.</summary>
    public static string WhileVacant(VacancyCause cause) => cause switch
    {
        VacancyCause.FirstElection => "no leader yet",
        VacancyCause.HandedOver => "released",
        _ => Of(cause),
    };

    /// <summary>Describes an ongoing vacancy, including the reason that was recorded when it began.</summary>
    public static string WhileVacant(VacancyCause cause, string? reason) =>
        reason is null ? WhileVacant(cause) : $"{WhileVacant(cause)}: {reason.TrimEnd('.')}";
}
