namespace Failover.Cli.Output;

/// <summary>The JSON output of <c>health</c> for one address.</summary>
internal sealed record ServerHealth
{
    public required string Server { get; init; }

    /// <summary>Whether the member responded and is connected to the cluster.</summary>
    public required bool Healthy { get; init; }

    /// <summary>The response time, or null if there was no response.</summary>
    public double? Milliseconds { get; init; }

    /// <summary>The member at this address.</summary>
    public string? Member { get; init; }

    /// <summary>The coordinator, according to that member.</summary>
    public string? Coordinator { get; init; }

    /// <summary>Why the check failed.</summary>
    public string? Problem { get; init; }
}
