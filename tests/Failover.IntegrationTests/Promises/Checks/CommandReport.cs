namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>What the CLI printed about the outcome of an <c>approve</c> or <c>drain</c>.</summary>
/// <param name="Reason">The command's unique reason, by which the audit trail refers to it.</param>
/// <param name="Output">The whole output.</param>
/// <param name="Promoted">How many elections it reports to have a new leader.</param>
internal sealed record CommandReport(string Reason, string Output, int Promoted)
{
    /// <summary>How many of the <see cref="Requested"/> elections it reports to be waiting still.</summary>
    public int Waiting { get; init; }

    /// <summary>The number of requests that it reports to have approved; 0 for a drain.</summary>
    public int Requested { get; init; }

    /// <summary>The member that it reports to be drained, or null.</summary>
    public string? Drained { get; init; }
}
