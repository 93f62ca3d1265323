using BenchmarkDotNet.Attributes;
using Failover.Leaderships;
using Failover.Leases;

namespace Failover.Benchmarks.Calls;

/// <summary>Measures <see cref="Leadership.IsHeld"/> with the production clock. It should not allocate.</summary>
[MemoryDiagnoser]
[MinColumn]
[MedianColumn]
#pragma warning disable CA1001 // BenchmarkDotNet calls End.
public class HeldBenchmark
#pragma warning restore CA1001
{
    private LeaseWatchdog _watchdog = null!;
    private Leadership _leadership = null!;

    /// <summary>Begins a leadership that lasts longer than the benchmark.</summary>
    [GlobalSetup]
    public void Begin()
    {
        var clock = BootTimeProvider.Instance;
        _watchdog = new LeaseWatchdog(clock);
        var until = clock.GetTimestamp() + clock.ToTimestampTicks(TimeSpan.FromDays(1));
        _leadership = new HeldLeadership("bench", 1, new SessionLease(clock, until, TimeSpan.FromMilliseconds(200)), _watchdog);
    }

    [GlobalCleanup]
    public void End() => _watchdog.Dispose();

    [Benchmark]
    public bool IsHeld() => _leadership.IsHeld;

    /// <summary>The cost of reading the clock alone.</summary>
    [Benchmark(Baseline = true)]
    public long Clock() => BootTimeProvider.Instance.GetTimestamp();
}
