using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Hosting;

/// <summary>A graceful stop of a <see cref="TestCluster"/> member has the same result on every version of .NET.</summary>
public sealed class TestClusterStopTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_member_stops_although_background_services_set_their_keys_during_the_handover(int count)
    {
        var handover = new Handover();
        await using var cluster = CreateCluster(failover =>
        {
            failover.AddElectionGroup("tenant").AddLeaderService<WaitsForKeyWriters>("orders").Services.AddSingleton(handover);
            for (var added = 0; added < count; added++)
            {
                failover.Services.AddSingleton<IHostedService, KeyWriter>();
            }
        });
        await cluster.StartAsync();
        await handover.IsLeading.Task.SoonAsync();
        KeyWriter[] writers = [.. cluster["n1"].Host.Services.GetServices<IHostedService>().OfType<KeyWriter>()];
        handover.Writers = Task.WhenAll(writers.Select(writer => writer.ExecuteTask!));

        await cluster.StopAsync("n1");

        Assert.Equal(count, writers.Count(writer => writer.ExecuteTask!.IsCanceled));
    }

    [Fact]
    public async Task Another_cancellation_during_the_stop_is_thrown()
    {
        await using var cluster = CreateCluster(failover => failover.Services.AddHostedService<TimesOutInStop>());
        await cluster.StartAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cluster.StopAsync("n1"));
    }

    private static TestCluster CreateCluster(Action<IFailoverBuilder> configure) =>
        new(1, failover => configure(failover.AddElection("orders")), options => options.LeaseDuration = TimeSpan.FromMinutes(1));

    private sealed class Handover
    {
        public TaskCompletionSource IsLeading { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource HasBegun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Writers { get; set; } = Task.CompletedTask;
    }

    private sealed class WaitsForKeyWriters(Handover handover) : LeaderService
    {
        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            handover.IsLeading.SetResult();
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            handover.HasBegun.SetResult();
            await handover.Writers.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed class KeyWriter(Handover handover, IElectionGroups groups) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await handover.HasBegun.Task;
            await groups.SetAsync("tenant", ["acme"], stoppingToken);
        }
    }

    private sealed class TimesOutInStop : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.FromCanceled(new CancellationToken(canceled: true));
    }
}
