using System.Diagnostics.Metrics;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A coordinator whose driver thread hangs while all other threads run (docs/design/raft.md).</summary>
public sealed class HungDriverTests
{
    private const string Election = "work";
    private const int GaveUpHung = 4010;

    [Fact]
    public async Task A_coordinator_blocked_by_a_metrics_listener_is_replaced_and_the_leader_stays()
    {
        using var events = new LogRecorder();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddLogging(logging => logging.AddProvider(events));
                failover.AddElection(Election);
            },
            options =>
            {
                TolerantTimings.ApplyWithStableCoordinator(options);
                options.LeaseDuration = TimeSpan.FromSeconds(60);
            });
        await cluster.StartAsync();
        var leader = await cluster.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership!;

        // A coordinator that leads an election steps down (docs/design/raft.md).
        await cluster.AllKnowCoordinatorAsync(name => name != leader.Name);
        var coordinator = leader.Coordinator!;
        using var block = new MetricsBlock(cluster[coordinator]);
        await block.Blocks;

        await cluster.AllKnowCoordinatorAsync(name => name != coordinator, leftOut: coordinator);
        Assert.True(leadership.IsHeld);
        await cluster.WaitUntilAsync(() => events.Of(GaveUpHung).Any(), () => "nothing was logged");
        await leader.Election(Election).ConfirmAsync(TestContext.Current.CancellationToken);

        block.End();
        await cluster.AllKnowCoordinatorAsync(name => name != coordinator);
        Assert.True(leadership.IsHeld);
    }

    /// <summary>A metrics listener that blocks one member's driver, like an exporter that cannot flush.</summary>
    private sealed class MetricsBlock : IDisposable
    {
        private readonly MeterListener _listener = new();
        private readonly TaskCompletionSource _blocks = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly ManualResetEventSlim _ended = new();

        public MetricsBlock(TestMember member)
        {
            var meters = member.Host.Services.GetRequiredService<IMeterFactory>();
            _listener.InstrumentPublished = (instrument, listener) =>
            {
                if (instrument.Name == "failover.renewals" && instrument.Meter.Scope == meters)
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            };
            _listener.SetMeasurementEventCallback<long>((_, _, _, _) =>
            {
                _blocks.TrySetResult();
                _ended.Wait();
            });
            _listener.Start();
        }

        public Task Blocks => _blocks.Task;

        public void End() => _ended.Set();

        public void Dispose()
        {
            End();
            _listener.Dispose();
        }
    }
}
