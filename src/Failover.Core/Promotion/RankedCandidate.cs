using Failover.Sessions;

namespace Failover.Promotion;

/// <summary>An eligible candidate and the values by which it is ranked.</summary>
internal sealed record RankedCandidate(SessionId Session, int Priority, long Position, int Leaderships);
