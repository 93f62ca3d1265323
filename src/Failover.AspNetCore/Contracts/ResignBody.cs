using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a resignation.</summary>
internal sealed record ResignBody : CommandBody
{
    [Description("The expected current term. The command is rejected if another term has started. Null skips the check.")]
    public long? ExpectedTerm { get; init; }
}
