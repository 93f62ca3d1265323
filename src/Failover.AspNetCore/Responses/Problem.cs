namespace Failover.AspNetCore.Responses;

/// <summary>A problem details response (RFC 9457), extended with the applicable fields of an <see cref="OperatorResult"/>.</summary>
internal sealed record Problem
{
    /// <summary>The kind of problem, in a few words.</summary>
    public required string Title { get; init; }

    /// <summary>The status code.</summary>
    public required int Status { get; init; }

    /// <summary>The cause and the fix.</summary>
    public required string Detail { get; init; }

    /// <summary>The outcome of the command.</summary>
    public OperatorOutcome? Outcome { get; init; }

    /// <summary>The invalid field, header or parameter.</summary>
    public string? Field { get; init; }

    /// <summary>The command's idempotency key.</summary>
    public string? Key { get; init; }

    /// <summary>The affected election.</summary>
    public string? Election { get; init; }

    /// <summary>The resulting term, or 0.</summary>
    public long? Term { get; init; }

    /// <summary>The affected promotion request, or 0.</summary>
    public long? Request { get; init; }
}
