namespace Failover.Sessions;

/// <summary>A stuck service as its host observes it, with the facts that decide when it is overdue.</summary>
/// <param name="Service">The report, which <see cref="StuckServiceReport"/> completes. It is already overdue if it stops its host.</param>
/// <param name="StuckFor">How long it has been stuck.</param>
/// <param name="IsPlannedStop">Whether a healthy member is releasing the leadership, so that it may only be a long batch.</param>
internal sealed record StuckRun(StuckService Service, TimeSpan StuckFor, bool IsPlannedStop);
