namespace Failover.AspNetCore.Access;

/// <summary>The elections that a caller may view and operate. A null filter allows all of them.</summary>
internal sealed record ElectionAccess(ElectionPermission? View, ElectionPermission? Operate)
{
    /// <summary>Access to all current and future elections.</summary>
    public static ElectionAccess Everything { get; } = new(null, null);

    /// <summary>Whether every election is visible, so that no filtering is needed.</summary>
    public bool SeesAll => View is null;

    /// <summary>Whether the caller may see an election.</summary>
    public async ValueTask<bool> SeesAsync(string election) => View is null || await View.AllowsAsync(election);

    /// <summary>Whether the caller may operate an election, which requires that it is also visible.</summary>
    public async ValueTask<bool> OperatesAsync(string election) =>
        await SeesAsync(election) && (Operate is null || await Operate.AllowsAsync(election));

    /// <summary>
    /// Whether the caller may drain or undrain a member, which affects every election that it leads or could lead. A member without known
    /// elections, such as a stopped non-voting member, may return as a candidate of any of them.
    /// </summary>
    public async ValueTask<bool> OperatesMemberAsync(string member, string? actor, ClusterStatus status)
    {
        if (status.Elections.Where(election => IsCandidate(member, election)).ToArray() is { Length: > 0 } affected)
        {
            return await OperatesEachAsync(affected);
        }

        // The operator who drained it was authorized while its elections were still known.
        var isOwnDrain = actor is not null && status.Members.Any(known => known.Name == member && known.Drained?.Actor == actor);
        return (isOwnDrain && await OperatesAnyAsync(status.Elections)) || await OperatesAllAsync(status);
    }

    /// <summary>Whether the caller may operate every election that a member leads: deposing it ends all of those leaderships.</summary>
    public ValueTask<bool> OperatesAllLedByAsync(string member, ClusterStatus status) =>
        OperatesEachAsync([.. status.Elections.Where(election => election.Leader?.Member == member)]);

    /// <summary>Whether the caller may operate every election that exists: all of them depend on the voters.</summary>
    public ValueTask<bool> OperatesAllAsync(ClusterStatus status) => OperatesEachAsync(status.Elections);

    /// <summary>An empty list grants nothing to a caller who is authorized per election.</summary>
    private async ValueTask<bool> OperatesEachAsync(IReadOnlyList<ElectionStatus> elections)
    {
        foreach (var election in elections)
        {
            if (!await OperatesAsync(election.Name))
            {
                return false;
            }
        }

        return elections.Count > 0 || this == Everything;
    }

    private async ValueTask<bool> OperatesAnyAsync(IReadOnlyList<ElectionStatus> elections)
    {
        foreach (var election in elections)
        {
            if (await OperatesAsync(election.Name))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsCandidate(string member, ElectionStatus election) =>
        election.Leader?.Member == member || election.Candidates.Any(candidate => candidate.Member == member);
}
