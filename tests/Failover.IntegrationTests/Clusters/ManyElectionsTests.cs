using System.Collections.Concurrent;
using Failover.Audit;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>One member leads many elections.</summary>
public sealed class ManyElectionsTests
{
    private const int Count = 90;

    [Fact]
    public async Task A_leader_crash_logs_one_warning_on_each_member_and_one_on_the_coordinator()
    {
        using var logs = new LogRecorder();
        var crashes = new CrashWatch();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                crashes.AddTo(failover);
                failover.Services.AddLogging(logging => logging.AddProvider(logs));
                foreach (var election in Names())
                {
                    failover.AddElection(election);
                }
            },
            TolerantTimings.ApplyWithStableCoordinator);
        await cluster.StartAsync();
        await WaitForAllAsync(cluster);
        var victim = cluster.Names.MaxBy(name => LedBy(cluster, name))!;
        var led = LedBy(cluster, victim);
        logs.Clear();

        await crashes.CrashAsync(cluster, victim);
        await cluster.WaitUntilAsync(
            () => logs.Warnings.Count(line => line.StartsWith("1006 ", StringComparison.Ordinal)) == 2, () => string.Join('\n', logs.Warnings));
        await WaitForAllAsync(cluster);

        Assert.All(logs.Warnings.Where(line => line.StartsWith("1006 ", StringComparison.Ordinal)), line => Assert.Contains($" {led} elections", line, StringComparison.Ordinal));
        Assert.Single(logs.Warnings, line => line.StartsWith("2205 ", StringComparison.Ordinal));
        Assert.DoesNotContain(logs.Warnings, line => line.StartsWith("1003 ", StringComparison.Ordinal) || line.StartsWith("2201 ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_audit_sink_gets_more_records_at_once_than_the_cluster_keeps()
    {
        const int Many = 1_200;
        var written = new ConcurrentQueue<AuditRecord>();
        var opened = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        string[] names = [.. Enumerable.Range(0, Many).Select(n => $"e{n}")];
        await using var cluster = new TestCluster(
            1,
            failover =>
            {
                failover.AddAuditSink<LateSink>().Services.AddSingleton(written).AddSingleton(opened);
                Array.ForEach(names, name => failover.AddElection(name));
            },
            TolerantTimings.Apply);
        await cluster.StartAsync();
        var member = Assert.Single(cluster.Running);
        await cluster.WaitUntilAsync(() => names.All(name => member.Election(name).IsLeader), () => "some elections are not led");

        opened.SetResult();

        await cluster.WaitUntilAsync(() => written.Any(record => record.Number > Many), () => $"the sink has {written.Count} records");
        Assert.Equal(Enumerable.Range(1, Many), written.Take(Many).Select(record => (int)record.Number));
    }

    private static IEnumerable<string> Names() => Enumerable.Range(0, Count).Select(n => $"e{n}");

    private static int LedBy(TestCluster cluster, string member) => Names().Count(name => cluster[member].Election(name).IsLeader);

    private static Task WaitForAllAsync(TestCluster cluster) => cluster.WaitUntilAsync(
        () => cluster.Running.Sum(member => LedBy(cluster, member.Name)) == Count,
        () => string.Join(", ", cluster.Running.Select(member => $"{member.Name} leads {LedBy(cluster, member.Name)}")));

    private sealed class LateSink(ConcurrentQueue<AuditRecord> written, TaskCompletionSource opened) : IAuditSink
    {
        public ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken) => new(0);

        public async ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken)
        {
            await opened.Task.WaitAsync(cancellationToken);
            records.ToList().ForEach(written.Enqueue);
        }
    }
}
