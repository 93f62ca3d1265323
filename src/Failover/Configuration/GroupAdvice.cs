namespace Failover.Configuration;

/// <summary>Explains mistakes in the use of election groups.</summary>
internal static class GroupAdvice
{
    /// <summary>Describes a group that is not registered, because its name is misspelt or the call is missing.</summary>
    public static string Unknown(string group, IReadOnlyCollection<string> groups)
    {
        var suggestion = Typos.FindIntended(group, groups) is { } intended ? $" Did you mean '{intended}'?" : "";
        return $"No election group '{group}' is registered.{suggestion} Registered groups: " +
            $"{(groups.Count == 0 ? "none" : string.Join(", ", groups))}. Call AddElectionGroup(\"{group}\").";
    }
}
