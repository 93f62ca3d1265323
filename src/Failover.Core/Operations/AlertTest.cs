namespace Failover.Operations;

/// <summary>The results of sending test alerts from one member. Immutable.</summary>
public sealed record AlertTest
{
    /// <summary>The member that sent the alerts.</summary>
    public required string Member { get; init; }

    /// <summary>One result for each receiver configured on that member; empty if there are none.</summary>
    public required IReadOnlyList<AlertTestResult> Receivers { get; init; }
}
