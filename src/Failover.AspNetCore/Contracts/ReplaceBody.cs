using System.ComponentModel;

namespace Failover.AspNetCore.Contracts;

/// <summary>The body of the command that replaces a voter.</summary>
internal sealed record ReplaceBody : CommandBody
{
    [Description("The new voter. It must have joined the cluster.")]
    public required string Next { get; init; }

    [Description("The address at which other members connect to the new voter, as host:port; null for its current address.")]
    public string? Address { get; init; }
}
