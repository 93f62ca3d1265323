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

    /// <summary>Describes the alternatives to settings for one key.</summary>
    /// <param name="section">The configuration section of the group.</param>
    public static string NoSettingsForKeys(string section) =>
        $"All keys of a group share the settings directly under {section}. For one key, an operator can run 'failover policy set'.";
}
