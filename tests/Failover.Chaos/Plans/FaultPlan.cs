namespace Failover.Chaos.Plans;

/// <summary>
/// The faults of a round, determined by a seed. Their targets depend on the leader at the time, so two runs with the same seed have the
/// same plan but different histories.
/// </summary>
internal static class FaultPlan
{
    private const double MinLeases = 0.1;
    private const double MaxLeases = 5;

    /// <summary>Generates an endless plan: each kind once in random order, then again in a new order.</summary>
    public static IEnumerable<Fault> Draw(int seed, IReadOnlyList<FaultKind> kinds, TimeSpan lease, TimeSpan maxLength)
    {
        var random = new Random(seed);
        var deck = kinds.ToArray();
        for (var number = 1; ;)
        {
            random.Shuffle(deck);
            foreach (var kind in deck)
            {
                var calm = TimeSpan.FromMilliseconds(random.Next(100, 2_000));
                yield return new Fault(number++, kind, calm, Length(random, lease, maxLength), random.Next());
            }
        }
    }

    /// <summary>Draws a duration between a tenth of a lease and five leases. Short and long durations are equally likely.</summary>
    private static TimeSpan Length(Random random, TimeSpan lease, TimeSpan maxLength)
    {
        var length = lease * (MinLeases * Math.Pow(MaxLeases / MinLeases, random.NextDouble()));
        return length < maxLength ? length : maxLength;
    }
}
