namespace Failover.Transport;

/// <summary>The identity that a process sends in a handshake.</summary>
/// <param name="Member">Its configured name.</param>
/// <param name="Process">A random id that is unique to the process, and so changes when the member restarts.</param>
internal sealed record PeerIdentity(string Member, Guid Process);
