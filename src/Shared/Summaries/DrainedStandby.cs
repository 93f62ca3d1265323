namespace Failover.Shared;

/// <summary>A drained leader keeps an election while it has no standby, so undraining another candidate ends its leadership.</summary>
internal static class DrainedStandby
{
    /// <summary>Returns the drained candidates whose undrain would make the election's drained leader release it.</summary>
    public static string[] FindAll(ElectionStatus election, IReadOnlySet<string> drained)
    {
        if (election is not { Leader.Member: var leader, Pause: null } || !drained.Contains(leader))
        {
            return [];
        }

        var others = election.Candidates.Where(candidate => candidate.Member != leader).ToArray();
        if (others.Any(candidate => candidate.Excluded is null))
        {
            return [];
        }

        var running = others.Where(candidate => candidate.Session is not null).Select(candidate => candidate.Member);
        var quarantined = election.Quarantined.Select(quarantine => quarantine.Member);
        return [.. running.Except(quarantined).Where(drained.Contains)];
    }
}
