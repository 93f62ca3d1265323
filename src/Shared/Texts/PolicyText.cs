namespace Failover.Shared;

/// <summary>Describes timeouts, and configured policies that are not in effect yet, in the same words everywhere.</summary>
internal static class PolicyText
{
    private const int MaxNotices = 3;
    private const int MaxNames = 3;

    /// <summary>Names what each pending change waits for. Elections with the same change share a notice.</summary>
    public static IEnumerable<string> DescribePending(IEnumerable<ElectionStatus> elections)
    {
        var changes = elections.Where(election => election.PolicyWaitsFor is not null)
            .GroupBy(election => (Current: election.Policy.Name, Next: NameOfConfigured(election), Awaited: election.PolicyWaitsFor))
            .ToArray();
        foreach (var change in changes.Take(MaxNotices))
        {
            string[] names = [.. change.Select(one => ElectionSets.NameOf(one) ?? one.Name).Distinct()];
            var more = names.Length > MaxNames ? $" and {names.Length - MaxNames} more" : "";
            yield return $"The policy of {string.Join(", ", names.Take(MaxNames))}{more} is still {change.Key.Current}. " +
                $"The configured change to {change.Key.Next} waits for {change.Key.Awaited}.";
        }

        if (changes.Length > MaxNotices)
        {
            yield return "More policy changes are pending; 'failover policy show \"*\"' lists them.";
        }
    }

    /// <summary>States what happens to a request that is still undecided after a time.</summary>
    public static string DescribeTimeout(RequestTimeoutAction action, string time) => $"after {time} a request will " + action switch
    {
        RequestTimeoutAction.Promote => "promote its candidate",
        RequestTimeoutAction.Withdraw => "be withdrawn",
        _ => "be escalated",
    };

    /// <summary>Names a configured policy that differs from the one in effect.</summary>
    public static string? NameOfConfigured(ElectionStatus election) => election.ConfiguredPolicy?.Name == election.Policy.Name
        ? $"{election.Policy.Name} with other settings"
        : election.ConfiguredPolicy?.Name;
}
