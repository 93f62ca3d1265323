namespace Failover.Elections;

/// <summary>Chooses the lowest term of a recovered cluster, above every term that another history may have used.</summary>
internal static class TermFloor
{
    /// <summary>Exceeds the number of leaderships that the lost members could have started on their own.</summary>
    public const long Gap = 1_000_000;

    /// <summary>
    /// The highest floor. It leaves a trillion terms below 2^53, the limit of exact integers in JavaScript and many JSON readers.
    /// </summary>
    public const long Max = (1L << 53) - 1_000_000_000_000;

    /// <summary>
    /// Returns the floor, which the caller must check against <see cref="Max"/>. The minimum comes from the operator, or from a history
    /// that has replaced this one.
    /// </summary>
    /// <remarks>The time orders independent recoveries, because no cluster uses more than one term per microsecond.</remarks>
    public static long Choose(ClusterState state, DateTimeOffset now, long minimum = 0)
    {
        var known = state.Elections.Values.Select(election => election.Term).Append(state.LowestTerm).Append(state.LastRemovedTerm).Max();
        var microseconds = (now - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        return Math.Max(known + Gap, Math.Max(microseconds, minimum));
    }
}
