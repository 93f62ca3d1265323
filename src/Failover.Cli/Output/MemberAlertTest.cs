namespace Failover.Cli.Output;

/// <summary>The JSON output of <c>alerts test</c> for one member.</summary>
internal sealed record MemberAlertTest
{
    public required string Member { get; init; }

    /// <summary>The result for each receiver.</summary>
    public IReadOnlyList<AlertTestResult> Receivers { get; init; } = [];

    /// <summary>Why the member sent no alert.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether all receivers accepted the alert.</summary>
    public bool Works => Problem is null && Receivers.All(receiver => receiver.Problem is null);
}
