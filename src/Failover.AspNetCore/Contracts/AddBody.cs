using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of the command that adds a voter.</summary>
internal sealed record AddBody : CommandBody
{
    [Description("The address that other members connect to, as host:port; null for the member's current address.")]
    public string? Address { get; init; }
}
