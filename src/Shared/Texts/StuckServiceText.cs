namespace Failover.Shared;

/// <summary>Describes stuck leader services, in the same words for the CLI, the dashboard and notifications.</summary>
internal static class StuckServiceText
{
    private const int MaxWarnings = 3;

    /// <summary>Groups the services by member, and keeps their order.</summary>
    public static StuckService[][] ByMember(IEnumerable<StuckService> services) =>
        [.. services.GroupBy(stuck => stuck.Member).Select(ofMember => ofMember.ToArray())];

    /// <summary>Returns one warning for each of the first members that have a stuck service.</summary>
    public static IEnumerable<string> Warnings(ClusterStatus status)
    {
        var members = ByMember(status.StuckServices);
        foreach (var ofMember in members.Take(MaxWarnings))
        {
            yield return Describe(ofMember);
        }

        if (members.Length > MaxWarnings)
        {
            yield return "More members have stuck services; 'failover status --output json' lists them.";
        }
    }

    /// <summary>Describes the members on which an election's service is stuck, and its leader if that member's list is truncated.</summary>
    public static IEnumerable<string> Explain(IEnumerable<StuckService> services, string election, string? leader)
    {
        foreach (var ofMember in ByMember(services))
        {
            // The other elections are not named, because the caller may not be allowed to see them.
            if (Array.FindAll(ofMember, stuck => stuck.Election == election) is [_, ..] own)
            {
                yield return Describe(own);
            }
            else if (ofMember[0].Member == leader && ofMember[0].CountOnMember > ofMember.Length)
            {
                yield return $"{ofMember[0].CountOnMember} leader services are stuck on {leader}, possibly including this election's. "
                    + "Its log names each as event 1205.";
            }
        }
    }

    /// <summary>Describes stuck services of one member, their effect and the remedy, in complete sentences.</summary>
    public static string Describe(IReadOnlyList<StuckService> ofMember)
    {
        var (member, count) = (ofMember[0].Member, ofMember[0].CountOnMember);
        var subject = count > 1 ? $"{count} leader services are" : "A leader service is";

        // A notification would escape the bracket of a key before a parenthesis, because that looks like a Markdown link.
        var names = ofMember.Select(stuck => $"{stuck.Service} of {ElectionNames.Display(stuck.Election)} in term {stuck.Term}");
        var unlisted = count > ofMember.Count ? $" and {count - ofMember.Count} more" : "";
        var effect = ofMember.Any(stuck => stuck.HoldsLeadership)
            ? $"{member} keeps the leadership until the service stops, so no successor can start."
            : "The term has ended, so the service can overlap its successor.";
        return $"{subject} stuck on {member}: {string.Join(", ", names)}{unlisted}. {effect} "
            + $"Restart the process of {member}, unless it is already exiting or only finishing a long batch.";
    }
}
