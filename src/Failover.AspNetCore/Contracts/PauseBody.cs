using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a pause.</summary>
internal sealed record PauseBody : CommandBody
{
    [Description("The duration in milliseconds; null to pause until resumed.")]
    public long? DurationMs { get; init; }
}
