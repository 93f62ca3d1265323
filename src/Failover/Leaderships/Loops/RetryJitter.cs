namespace Failover.Leaderships;

/// <summary>Spreads the retries of rounds, because the keys of a group fail together, and would otherwise retry together.</summary>
/// <param name="nextRandom">Returns a number from 0 to 1, and must be thread-safe. Tests pass a fixed sequence.</param>
internal sealed class RetryJitter(Func<double> nextRandom)
{
    /// <summary>Multiplies the delay by a random factor from 0.5 to 1.</summary>
    public TimeSpan Apply(TimeSpan delay) => delay * (1 - (nextRandom() / 2));
}
