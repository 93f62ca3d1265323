using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of a rejection.</summary>
internal sealed record RejectBody : CommandBody
{
    [Description("The number of the promotion request.")]
    public required long Request { get; init; }

    [Description("The revision of the request that the operator has seen.")]
    public required int Revision { get; init; }
}
