namespace Failover.Coordination.Members;

/// <summary>A renewal that is waiting for confirmation (rule 2). Only a round trip with an id above its order can confirm it.</summary>
internal readonly record struct WaitingRenewal(Link Link, long Number, TimeSpan ReceivedAt, long Order, bool IsUrgent);
