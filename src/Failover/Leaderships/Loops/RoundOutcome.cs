using Failover.Diagnostics;

namespace Failover.Leaderships;

/// <summary>How one attempt of a round ended.</summary>
/// <param name="Result">The result, as the metrics report it.</param>
/// <param name="Error">The round's first exception, or null if it returned.</param>
/// <param name="Duration">The time since its start, without any wait for a slot.</param>
internal readonly record struct RoundOutcome(RoundResult Result, Exception? Error, TimeSpan Duration);
