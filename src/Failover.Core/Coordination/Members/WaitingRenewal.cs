namespace Failover.Coordination.Members;

/// <summary>A renewal that is waiting for confirmation (rule 2).</summary>
/// <param name="Link">The channel on which it arrived.</param>
/// <param name="Number">Its sequence number.</param>
/// <param name="ReceivedAt">When it arrived.</param>
/// <param name="Order">An id from the coordinator's sequence. Only a round trip with a higher id can confirm it.</param>
/// <param name="IsUrgent">Whether a caller is waiting for the confirmation.</param>
internal readonly record struct WaitingRenewal(Link Link, long Number, TimeSpan ReceivedAt, long Order, bool IsUrgent);
