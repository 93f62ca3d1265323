namespace Failover.Cli.Http;

/// <summary>The request body of a command. Null properties are omitted.</summary>
internal sealed record CommandBody
{
    public long? Request { get; init; }

    public int? Revision { get; init; }

    public string? Candidate { get; init; }

    public long? ExpectedTerm { get; init; }

    public int? ExpectedRevision { get; init; }

    public string? Target { get; init; }

    public string? Next { get; init; }

    public string? Address { get; init; }

    public long? DurationMs { get; init; }

    public PromotionPolicy? Policy { get; init; }

    public bool? FollowsSettings { get; init; }

    public bool? Force { get; init; }

    public string? Reason { get; init; }

    public bool? DryRun { get; init; }
}
