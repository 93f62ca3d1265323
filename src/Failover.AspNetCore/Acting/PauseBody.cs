using System.ComponentModel;

namespace Failover.AspNetCore.Acting;

/// <summary>The body of a pause.</summary>
internal sealed record PauseBody : ActBody
{
    [Description("The duration in milliseconds; null to pause until resumed.")]
    public long? DurationMs { get; init; }
}
