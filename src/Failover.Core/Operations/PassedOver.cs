using Failover.Sessions;

namespace Failover.Operations;

/// <summary>A session that is not proposed again during this vacancy. An operator can still promote it.</summary>
/// <param name="Session">The session.</param>
/// <param name="Reason">Who rejected the session and why, or that its request timed out.</param>
public sealed record PassedOver(SessionId Session, string Reason);
