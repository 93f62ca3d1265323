namespace Failover.Shared;

/// <summary>The log stores the reason for a release only as text, so this is the one place that writes and recognizes it.</summary>
internal static class ReleaseReasons
{
    public const string Shutdown = "the host is stopping";

    public const string Leave = "the member left the election";

    private const string ShutdownOfEarlierReleases = "the member stops";

    private static readonly string[] DisplayedShutdowns =
        [DisplayText.Vacancy(VacancyCause.HandedOver, Shutdown), DisplayText.Vacancy(VacancyCause.HandedOver, ShutdownOfEarlierReleases)];

    /// <summary>Whether the stored reason of a release shows that the leader left the election.</summary>
    public static bool IsLeave(string? reason) => reason == Leave;

    /// <summary>Classifies the reason with which the explanation of a vacancy begins.</summary>
    public static ReleaseReason Of(ElectionStatus election) =>
        election is { Cause: VacancyCause.HandedOver, WhyVacant: { } why }
        && DisplayedShutdowns.Any(shutdown => why.StartsWith(shutdown, StringComparison.Ordinal))
            ? ReleaseReason.Shutdown
            : ReleaseReason.Other;
}
