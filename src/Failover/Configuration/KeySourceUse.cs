namespace Failover.Configuration;

/// <summary>A key source that the application registered for an election group.</summary>
/// <param name="Type">The type of the <see cref="IElectionKeySource"/>.</param>
/// <param name="Group">The name of the group, in lower case.</param>
/// <param name="Interval">The time from the end of a successful read to the next read.</param>
/// <param name="Options">The other settings.</param>
internal sealed record KeySourceUse(Type Type, string Group, TimeSpan Interval, KeySourceOptions Options)
{
    /// <summary>The call as the application wrote it.</summary>
    public string Call => $"UseKeys<{Type.Name}>(\"{Group}\")";
}
