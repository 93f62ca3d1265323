using System.Text.Json.Serialization;

namespace Failover.Sessions;

/// <summary>Identifies a session: one continuous membership of a process in the cluster.</summary>
/// <param name="Member">The name of the member.</param>
/// <param name="Incarnation">The sequence number of the session. It starts at 1 and increases with each session of the member.</param>
[method: JsonConstructor]
public readonly record struct SessionId(string Member, long Incarnation)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Member}#{Incarnation}";
}
