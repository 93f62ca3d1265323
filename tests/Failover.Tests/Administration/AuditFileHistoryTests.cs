using System.Text.Json;
using Failover.Administration;
using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Serialization;

namespace Failover.Tests.Administration;

/// <summary>At startup, an audit file resumes within its history, and receives all retained records of another one.</summary>
public sealed class AuditFileHistoryTests : IDisposable
{
    private static readonly AuditTrail Old = AuditHistories.Create("old", 10);

    private readonly TempDirectory _directory = new();
    private readonly LogRecorder _logs = new();
    private readonly FailoverMetrics _metrics = new(() => null);
    private readonly ClusterFeed _feed = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _isWaiting = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile ClusterState? _caughtUp;

    private string FileName => _directory.PathOf("audit.jsonl");

    public void Dispose()
    {
        _stopping.Dispose();
        _metrics.Dispose();
        _logs.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData(3)]
    [InlineData(10)]
    [InlineData(15)]
    [InlineData(1_010)]
    public async Task A_reinitialized_cluster_loses_no_retained_record(int count)
    {
        var current = AuditHistories.Create("new", count);

        var written = await RunAsync(ClusterState.Initial, current);

        Assert.Equal([.. Old.Records, .. current.Records], written);
        Assert.Equal([1522], _logs.TakeIds());
    }

    [Fact]
    public async Task A_recovery_that_lost_some_of_the_files_records_is_appended()
    {
        var recovered = AuditHistories.Create("old", 6).Continue("recovered", 2, firstVerb: "recovered");

        var written = await RunAsync(ClusterState.Initial, recovered);

        Assert.Equal([.. Old.Records, .. recovered.Records], written);
    }

    [Fact]
    public async Task A_member_that_is_still_catching_up_repeats_nothing()
    {
        var current = Old.Continue("old", 2);

        var written = await RunAsync(StateOf(AuditHistories.Create("old", 4)), current);

        Assert.Equal(current.Records, written);
        Assert.Empty(_logs.TakeIds());
    }

    private static ClusterState StateOf(AuditTrail trail) => ClusterState.Initial with { Origin = "origin", Audit = trail };

    /// <summary>Starts with a file of the old history, and returns its records once it has the newest one of the current trail.</summary>
    private async Task<AuditRecord[]> RunAsync(ClusterState atStart, AuditTrail current)
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync(Old.Records, _stopping.Token);
        _feed.State = atStart;
        var running = new AuditDelivery(sink, _feed, IsCaughtUp, _metrics, new ManualTime(), _logs).RunAsync(_stopping.Token);
        await _isWaiting.Task.SoonAsync();

        _feed.State = _caughtUp = StateOf(current);
        _feed.Signal();
        await Eventually.TrueAsync(() => Read().Contains(current.Head, StringComparison.Ordinal), Read);
        await _stopping.CancelAsync();
        await running.SoonAsync();

        return [.. File.ReadLines(FileName).Select(line => JsonSerializer.Deserialize(line, FailoverJson.Default.AuditRecord)!)];
    }

    private bool IsCaughtUp(ClusterState state)
    {
        _isWaiting.TrySetResult();
        return ReferenceEquals(state, _caughtUp);
    }

    private string Read()
    {
        using var reader = new StreamReader(File.Open(FileName, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd();
    }
}
