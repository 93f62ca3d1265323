namespace Failover.Shared;

/// <summary>The warnings about key sources, names and registrations that the CLI and the dashboard show above the elections.</summary>
internal static class RegistrationWarnings
{
    private const int MaxRejections = 3;
    private const int MaxKeySources = 3;

    /// <summary>Describes the first problems of key sources and rejected registrations, and names that differ only in case.</summary>
    public static IEnumerable<string> Of(ClusterStatus status)
    {
        var keySources = KeySourceText.Combine(status.KeySourceProblems).ToArray();
        foreach (var alike in keySources.Take(MaxKeySources))
        {
            yield return KeySourceText.Describe(alike);
        }

        if (keySources.Length > MaxKeySources)
        {
            yield return "More key sources have problems; 'failover status --output json' lists them.";
        }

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
