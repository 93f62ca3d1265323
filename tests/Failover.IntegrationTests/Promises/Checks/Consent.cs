namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>An operator's own record of one command: what the operator saw, and agreed to.</summary>
/// <param name="Actor">The operator.</param>
/// <param name="Reason">The command's unique reason, by which the audit trail refers to it.</param>
/// <param name="Moves">The promotions that the command names, or the plan that was shown.</param>
internal sealed record Consent(string Actor, string Reason, IReadOnlyList<ConsentedMove> Moves)
{
    /// <summary>Identifies the drain or balance, or is null for a command on one election.</summary>
    public string? Plan { get; init; }

    /// <summary>The member that the plan drains, or null.</summary>
    public string? Drained { get; init; }

    /// <summary>The successors that the plan shows for all keys of a group, by the group's name.</summary>
    public Dictionary<string, IReadOnlyList<string>> Groups { get; init; } = [];

    /// <summary>When that drain or balance was first completed after this command, or null.</summary>
    public DateTimeOffset? CompletedAt { get; init; }

    /// <summary>Returns the command that a signature refers to, or null if its operator sent none.</summary>
    public static Consent? Find(IEnumerable<Consent> consents, Signature? signature) => consents.FirstOrDefault(
        consent => consent.Actor == signature?.Actor && signature.Reason.Contains(consent.Reason, StringComparison.Ordinal));
}
