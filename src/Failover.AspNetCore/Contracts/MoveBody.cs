using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of the command that changes a voter's address.</summary>
internal sealed record MoveBody : CommandBody
{
    [Description("The new address that other members connect to, as host:port.")]
    public required string Address { get; init; }
}
