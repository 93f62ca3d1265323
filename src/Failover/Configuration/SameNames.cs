namespace Failover.Configuration;

/// <summary>Matches references to names, ignoring case and surrounding spaces.</summary>
internal static class SameNames
{
    /// <summary>Gives each reference the spelling of its target. References without a target are left for validation to report.</summary>
    public static void Settle(FailoverOptions options, IReadOnlyCollection<string> policies)
    {
        options.Member = Find([.. MemberEntry.Read(options.Members).Select(member => member.Name)], options.Member?.Trim());
        foreach (var promotion in options.Elections.Values.Select(election => election.Promotion))
        {
            if (promotion.IsPolicySet)
            {
                promotion.Policy = Find(policies, promotion.Policy?.Trim())!;
            }

            // Labels often come from upper-case variables, but all members must use the same spelling.
            if (promotion.WithinLabel is { } label && options.Labels.Remove(label, out var value))
            {
                options.Labels[label] = value;
            }
        }
    }

    private static string? Find(IReadOnlyCollection<string> names, string? name) =>
        names.FirstOrDefault(known => known.Equals(name, StringComparison.OrdinalIgnoreCase)) ?? name;
}
