using Failover.Storage;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Storage;

/// <summary>A hung disk is detected and named in the log.</summary>
public sealed class DiskWatchTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new();
    private readonly LogRecorder _log = new();

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_hung_write_logs_one_warning_after_a_second_with_disk_and_directory()
    {
        await using var watch = Create(_ => { });
        var write = watch.Begin();

        Check(watch);
        Assert.Null(watch.Problem);
        Check(watch);
        Check(watch);

        var (id, text) = Assert.Single(_log.Entries);
        Assert.Equal(4020, id);
        Assert.Contains("/data/n1", text, StringComparison.Ordinal);
        Assert.Contains("has not finished a write for 1 s", text, StringComparison.Ordinal);
        Assert.StartsWith("its disk (", watch.Problem, StringComparison.Ordinal);
        Assert.EndsWith("has not finished a write for 3 s", watch.Problem, StringComparison.Ordinal);

        write.Dispose();
        Check(watch);
        Assert.Null(watch.Problem);
        Assert.Equal(4021, _log.Entries[^1].Id);
    }

    [Fact]
    public async Task A_probe_measures_a_slow_disk_while_a_write_is_pending_and_until_the_disk_is_fast_again()
    {
        var flush = TimeSpan.FromSeconds(4);
        await using var watch = Create(_ => _clock.Advance(flush));
        var write = watch.Begin();
        Check(watch);

        watch.Check(isAlone: false);
        await Eventually.TrueAsync(() => watch.SlowFlush == TimeSpan.FromSeconds(4));
        Assert.NotNull(watch.Problem);

        flush = TimeSpan.FromMilliseconds(500);
        write.Dispose();
        await Eventually.TrueAsync(() =>
        {
            // Entries flow, so there is no probe for idleness.
            watch.Begin().Dispose();
            watch.Check(isAlone: false);
            return watch.SlowFlush == TimeSpan.Zero;
        });
    }

    [Fact]
    public async Task A_disk_that_hangs_does_not_count_as_slow()
    {
        using var ends = new ManualResetEventSlim();
        var probed = new TaskCompletionSource();
        await using var watch = Create(_ =>
        {
            probed.SetResult();
            ends.Wait(TestContext.Current.CancellationToken);
        });
        using var write = watch.Begin();
        Check(watch);
        Check(watch);
        await probed.Task.SoonAsync();

        for (var i = 0; i < 60; i++)
        {
            Check(watch);
        }

        Assert.Equal(TimeSpan.Zero, watch.SlowFlush);

        // The probe's duration is that of the hang. Disposal waits for it.
        ends.Set();
        await watch.DisposeAsync();
        Assert.Equal(TimeSpan.Zero, watch.SlowFlush);
    }

    [Fact]
    public async Task The_disk_counts_as_busy_during_a_write_and_after_a_flush_of_the_log()
    {
        await using var watch = Create(_ => { });
        var period = TimeSpan.FromSeconds(4);
        Assert.False(watch.WasBusyWithin(period));

        using (watch.Begin())
        {
            Assert.True(watch.WasBusyWithin(period));
            watch.OnLogFlushed();
        }

        Assert.True(watch.WasBusyWithin(period));
        _clock.Advance(period);
        Assert.False(watch.WasBusyWithin(period));
    }

    [Fact]
    public async Task Consecutive_writes_are_not_a_hang()
    {
        await using var watch = Create(_ => { });
        var write = watch.Begin();
        for (var i = 0; i < 10; i++)
        {
            Check(watch);
            var next = watch.Begin();
            write.Dispose();
            write = next;
        }

        Assert.Empty(_log.Entries);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, DiskWatch.IdleChecks)]
    public async Task An_idle_member_probes_its_disk(bool isAlone, int checks)
    {
        using var ends = new ManualResetEventSlim();
        var tried = new TaskCompletionSource<string>();
        await using var watch = Create(directory =>
        {
            tried.SetResult(directory);
            ends.Wait(TestContext.Current.CancellationToken);
        });

        for (var i = 1; i < checks; i++)
        {
            Check(watch, isAlone);
        }

        Assert.False(tried.Task.IsCompleted);
        Check(watch, isAlone);
        Assert.Equal("/data/n1", await tried.Task);

        Check(watch, isAlone);
        Check(watch, isAlone);
        Assert.NotNull(watch.Problem);
        ends.Set();
    }

    [Fact]
    public void The_disk_is_the_one_that_is_mounted_closest_to_the_directory()
    {
        Requires.Unix("the paths of a mount table");
        string[] mounts =
        [
            "/dev/vda / ext4 rw 0 0",
            "/dev/vdb /data ext4 rw 0 0",
            @"nas:/export/my\040shop /data nfs4 rw,hard 0 0",
            "/dev/vdc /data/n11 ext4 rw 0 0",
        ];

        Assert.Equal("nas:/export/my shop at /data", Volume.FindIn(mounts, "/data/n1"));
        Assert.Equal("/dev/vdc at /data/n11", Volume.FindIn(mounts, "/data/n11"));
        Assert.Equal("/dev/vda at /", Volume.FindIn(mounts, "/database"));
    }

    [Fact]
    public void Links_to_another_disk_are_followed()
    {
        Requires.SymbolicLinks();
        var root = Directory.CreateTempSubdirectory("failover-disk-");
        try
        {
            var real = Volume.Follow(root.CreateSubdirectory("real/n1").FullName);
            Directory.CreateSymbolicLink(Path.Combine(root.FullName, "link"), Path.Combine(root.FullName, "real"));
            Directory.CreateSymbolicLink(Path.Combine(root.FullName, "data"), Path.Combine(root.FullName, "link", "n1"));
            var cycle = Path.Combine(root.FullName, "cycle");
            Directory.CreateSymbolicLink(cycle, cycle);

            Assert.Equal(real, Volume.Follow(Path.Combine(root.FullName, "link", "n1")));
            Assert.Equal(real, Volume.Follow(Path.Combine(root.FullName, "data")));
            Assert.Throws<IOException>(() => Volume.Follow(cycle));
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }

    private DiskWatch Create(Action<string> attempt) => new("/data/n1", _clock, _log) { Probe = attempt };

    private void Check(DiskWatch watch, bool isAlone = false)
    {
        watch.Check(isAlone);
        _clock.Advance(TimeSpan.FromSeconds(1));
    }
}
