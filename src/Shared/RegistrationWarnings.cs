namespace Failover.Shared;

/// <summary>The warnings about names and registrations that the CLI and the dashboard show above the elections.</summary>
internal static class RegistrationWarnings
{
    private const int MaxRejections = 3;

    /// <summary>Describes the first rejected registrations, and names that differ only in case.</summary>
    public static IEnumerable<string> Of(ClusterStatus status)
    {
        foreach (var rejection in status.RejectedRegistrations.Take(MaxRejections))
        {
            yield return ElectionNames.DisplayIn(rejection.Describe());
        }

        if (status.RejectedRegistrations.Count > MaxRejections)
        {
            yield return "More registrations are rejected; 'failover status --output json' lists them.";
        }

        if (NameCase.DescribePairs(status.Elections) is { } pairs)
        {
            yield return pairs;
        }
    }
}
