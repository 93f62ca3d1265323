using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Chooses log levels. An expected change, such as a host shutdown, is logged as information rather than as a warning.</summary>
internal static class Severity
{
    /// <summary>The level for a vacancy or a closed session with the given cause.</summary>
    public static LogLevel Of(VacancyCause cause) =>
        cause is VacancyCause.HandedOver or VacancyCause.Resigned or VacancyCause.Goodbye or VacancyCause.Operator
            ? LogLevel.Information
            : LogLevel.Warning;

    /// <summary>The level for a group of vacancies: that of the most severe cause.</summary>
    public static LogLevel Of(ManyVacancies many) => many.Causes.Max(Of);

    /// <summary>The level for the loss of a connection or a session.</summary>
    public static LogLevel Of(bool isExpected) => isExpected ? LogLevel.Information : LogLevel.Warning;
}
