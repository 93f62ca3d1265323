namespace Failover.Cli.Http;

/// <summary>Any <c>application/problem+json</c> response. Unlike a member, a proxy or an application may omit every field.</summary>
internal sealed record Problem
{
    public string? Title { get; init; }

    public string? Detail { get; init; }

    /// <summary>The name of an <see cref="OperatorOutcome"/>. It is a string so that newer servers can add values.</summary>
    public string? Outcome { get; init; }

    public string? Field { get; init; }

    public string? Key { get; init; }

    public string? Election { get; init; }

    public long? Term { get; init; }

    public long? Request { get; init; }
}
