using System.ComponentModel;

namespace Failover.AspNetCore.Acting;

/// <summary>The body of the command that adds a voter.</summary>
internal sealed record AddBody : ActBody
{
    [Description("The address that other members connect to, as host:port; null for the member's current address.")]
    public string? Address { get; init; }
}
