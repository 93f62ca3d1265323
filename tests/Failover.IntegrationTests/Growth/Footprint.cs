namespace Failover.IntegrationTests.Growth;

/// <summary>What a cluster uses. The state, the largest data directory and the two parts of the heap are in bytes.</summary>
internal sealed record Footprint(long State, long Directory, long SmallObjects, long LargeObjects, int Threads, int Handles, int Series)
{
    public static Footprint PeakOf(IReadOnlyCollection<Footprint> samples) => new(
        samples.Max(sample => sample.State),
        samples.Max(sample => sample.Directory),
        samples.Max(sample => sample.SmallObjects),
        samples.Max(sample => sample.LargeObjects),
        samples.Max(sample => sample.Threads),
        samples.Max(sample => sample.Handles),
        samples.Max(sample => sample.Series));
}
