namespace Failover.Operations;

/// <summary>The result of sending a test alert to one receiver. Immutable.</summary>
public sealed record AlertTestResult
{
    /// <summary>A description of the receiver, with secrets removed.</summary>
    public required string Receiver { get; init; }

    /// <summary>Why delivery failed and how to fix it, or null if the receiver accepted the alert.</summary>
    public string? Problem { get; init; }
}
