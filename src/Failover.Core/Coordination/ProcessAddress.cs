namespace Failover.Coordination;

/// <summary>A member's process, identified by its random id, and the IP address and port at which it responded.</summary>
internal sealed record ProcessAddress(string Member, Guid Process, string EndPoint);
