using System.Text.Json;
using Failover.Administration;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Serialization;

namespace Failover.Tests.Administration;

/// <summary>The audit file leaves the data directory the space that it needs.</summary>
public sealed class AuditSpaceTests : IDisposable
{
    private const long MiB = 1024 * 1024;

    private readonly TempDirectory _directory = new();
    private long _free = long.MaxValue;

    private string FileName => _directory.PathOf("audit.jsonl");

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("", 0, 32)]
    [InlineData("", 1, 34)]
    [InlineData("", 10, 56)]
    [InlineData("voters-2", 10, 56)]
    public async Task The_reserve_grows_with_the_snapshot(string log, int snapshotMiB, int reserveMiB)
    {
        Directory.CreateDirectory(_directory.PathOf(log, "snapshots"));
        using (var snapshot = File.Create(_directory.PathOf(log, "snapshots", "1.snapshot")))
        {
            snapshot.SetLength(snapshotMiB * MiB);
        }

        _free = reserveMiB * MiB;
        await WriteOneAsync(CreateSpace());
        _free--;
        await Assert.ThrowsAsync<AuditSpaceException>(() => WriteOneAsync(CreateSpace()));

        Assert.Equal([1L], ReadNumbers(FileName));
    }

    [Theory]
    [InlineData(20, 1_000)]
    [InlineData(1_000, 20)]
    public async Task A_file_on_another_volume_is_not_stopped(int dataMiB, int auditMiB)
    {
        var data = Directory.CreateDirectory(_directory.PathOf("data")).FullName;

        await WriteOneAsync(new AuditSpace(data) { FreeSpace = path => (path == data ? dataMiB : auditMiB) * MiB });

        Assert.Equal([1L], ReadNumbers(FileName));
    }

    [Fact]
    public async Task Nothing_is_reserved_without_a_data_directory_or_a_measurement()
    {
        await WriteOneAsync(new AuditSpace("") { FreeSpace = _ => 0 });
        await WriteOneAsync(new AuditSpace(_directory.FullName) { FreeSpace = _ => throw new IOException("not supported") });

        Assert.Equal([1L, 1L], ReadNumbers(FileName));
    }

    [Theory]
    [InlineData(true, 11)]
    [InlineData(false, 511)]
    public async Task After_a_rotation_a_stopped_file_loses_no_buffered_record_and_logs_any_gap(bool isBuffered, int first)
    {
        using var logs = new LogRecorder();
        using var metrics = new FailoverMetrics(() => null);
        using var stopping = new CancellationTokenSource();
        var (space, time) = (CreateSpace(), new ManualTime());
        var sink = new JsonLinesAuditSink(FileName, space);
        var written = AuditHistories.Create("a", 10);
        var evicted = written.Continue("a", 500);
        await sink.WriteAsync(written.Records, stopping.Token);
        var feed = new ClusterFeed { State = ClusterState.Initial with { Origin = "a", Audit = evicted } };
        var delivery = new AuditDelivery(sink, feed, _ => true, metrics, time, logs);
        delivery.Backlog.Add(isBuffered ? evicted.Records : []);
        _free = 20 * MiB;

        var running = delivery.RunAsync(stopping.Token);
        await time.WaitForTimerAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(new AuditShortage(FileName, 20 * MiB, 32 * MiB), space.Shortage);
        feed.State = feed.State with { Audit = evicted.Continue("a", 1_000) };
        File.Move(FileName, FileName + ".1");
        _free = long.MaxValue;
        time.Advance(TimeSpan.FromSeconds(1));
        await Eventually.TrueAsync(() => space.Shortage is null);
        await stopping.CancelAsync();
        await running.SoonAsync();

        Assert.Equal(10, ReadNumbers(FileName + ".1").Length);
        Assert.Equal(Enumerable.Range(first, 1_511 - first).Select(number => (long)number), ReadNumbers(FileName));
        Assert.Equal(isBuffered ? [1520] : [1520, 1521], logs.TakeIds());
    }

    private static long[] ReadNumbers(string path) =>
        [.. File.ReadLines(path).Select(line => JsonSerializer.Deserialize(line, FailoverJson.Default.AuditRecord)!.Number)];

    private AuditSpace CreateSpace() => new(_directory.FullName) { FreeSpace = _ => _free };

    private async Task WriteOneAsync(AuditSpace space) =>
        await new JsonLinesAuditSink(FileName, space).WriteAsync(AuditHistories.Create("a", 1).Records, TestContext.Current.CancellationToken);
}
