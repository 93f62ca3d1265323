namespace Failover.Elections;

/// <summary>A period in which an election's work keeps failing. <see cref="FailureHistory"/> decides when it opens and ends.</summary>
/// <param name="LastFailure">The latest failure.</param>
/// <param name="TimeToLast">How long a term must run to end the incident.</param>
internal sealed record FailureIncident(EndedTerm LastFailure, TimeSpan TimeToLast)
{
    /// <summary>The latest service failure among the last three failures, or null if all three were crashes.</summary>
    public EndedTerm? LastServiceFailure { get; init; }
}
