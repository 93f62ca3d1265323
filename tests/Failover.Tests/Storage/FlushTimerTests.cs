using Failover.Storage;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Storage;

/// <summary>The flush time lengthens the election timeouts, so it must not outlast the slowness that it measured.</summary>
public sealed class FlushTimerTests
{
    private static readonly TimeSpan Fast = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Slow = TimeSpan.FromHours(1);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void One_slow_write_is_ignored_and_two_count()
    {
        var timer = new FlushTimer(_time);
        foreach (var (took, usual) in new[] { (Fast, TimeSpan.Zero), (Slow, Fast), (Fast, Fast), (Slow, Fast), (Slow, Slow), (Fast, Fast) })
        {
            timer.Measure(() => _time.Advance(took));
            Assert.Equal(usual, timer.Typical);
        }
    }

    [Fact]
    public async Task An_idle_member_forgets_a_slow_start()
    {
        await using var disk = AfterSlowStart();

        for (var check = 0; check <= DiskWatch.IdleChecks; check++)
        {
            disk.Check(isAlone: false);
        }

        await Eventually.TrueAsync(() => disk.Flushes.Typical == Fast);
    }

    [Fact]
    public async Task A_write_to_the_log_ends_a_slow_estimate()
    {
        await using var disk = AfterSlowStart();
        await using var cluster = new RaftTestCluster(1) { Disk = disk };
        await cluster.StartAllAsync();
        await cluster.ProposeAsync("a");
        var log = cluster.Member("m1").Log;
        MeasureSlowWrites(disk);
        Assert.Equal(Slow, log.Storage.FlushTime);

        await cluster.ProposeAsync("b");

        Assert.Equal(TimeSpan.Zero, log.Storage.FlushTime);
    }

    private DiskWatch AfterSlowStart()
    {
        var disk = new DiskWatch("/data/n1", _time, NullLogger.Instance) { Flushes = new FlushTimer(_time), Probe = _ => _time.Advance(Fast) };
        MeasureSlowWrites(disk);
        return disk;
    }

    private void MeasureSlowWrites(DiskWatch disk)
    {
        disk.Flushes.Measure(() => _time.Advance(Slow));
        disk.Flushes.Measure(() => _time.Advance(Slow));
    }
}
