using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a handover or a drill.</summary>
internal sealed record TargetBody : CommandBody
{
    [Description("The member to promote, or null for the best other candidate.")]
    public string? Target { get; init; }

    [Description("The expected current term. The command is rejected if another term has started. Null skips the check.")]
    public long? ExpectedTerm { get; init; }
}
