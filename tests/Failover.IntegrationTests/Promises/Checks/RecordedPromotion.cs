namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A promotion, with what the audit trail recorded about the vacancy before it.</summary>
internal sealed record RecordedPromotion(string Election, long Term, string Member, DateTimeOffset At)
{
    public long PreviousTerm { get; init; }

    public string? PreviousLeader { get; init; }

    /// <summary>Whether this is the first leader of a new election, which needs no approval.</summary>
    public bool IsFirst { get; init; }

    /// <summary>Whether the last leader returned from a failure or shutdown and was not rejected, which needs no approval.</summary>
    public bool IsReturn { get; init; }

    /// <summary>The command that ended the previous leadership, or null.</summary>
    public Signature? ReleasedBy { get; init; }

    /// <summary>The command that completed the promotion, or null if it was automatic.</summary>
    public Signature? By { get; init; }

    /// <summary>That command, and the earlier approvals of the same revision of the request.</summary>
    public IReadOnlyList<Signature> Signatures { get; init; } = [];

    public int ApprovalsNeeded => IsFirst || IsReturn ? 0 : Workload.Of(Election)?.Approvals ?? 0;

    public override string ToString() => $"the promotion of {Member} in term {Term} of {Election}";
}
