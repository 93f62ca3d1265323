using Comparison.Faults;

namespace Comparison.Scripting;

/// <summary>One experiment.</summary>
internal sealed record Scenario
{
    public required string Name { get; init; }

    public required FaultKind Fault { get; init; }

    /// <summary>How long the fault lasts.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>How long to observe, measured from the start of the fault.</summary>
    public required TimeSpan Observe { get; init; }

    /// <summary>Whether the fault happens at night, when no operator reacts.</summary>
    public bool Night { get; init; }

    /// <summary>The assumed number of occurrences per year. This is a parameter, not a measurement.</summary>
    public required double PerYear { get; init; }

    /// <summary>The description shown in the report.</summary>
    public string Says { get; init; } = "";
}
