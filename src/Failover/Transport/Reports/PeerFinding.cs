namespace Failover.Transport;

/// <summary>The result of probing one member.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="Responds">Whether it responded as that member of this cluster.</param>
/// <param name="Description">Its name, address and response, for a log message.</param>
internal sealed record PeerFinding(string Member, bool Responds, string Description);
