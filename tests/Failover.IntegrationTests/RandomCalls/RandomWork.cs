using Failover.Leases;
using Microsoft.Extensions.Hosting;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>The body of every leader service. At random, it makes calls, throws, reports progress, hangs, and stops slowly.</summary>
internal sealed class RandomWork(Plan plan, RandomHost host, WorkChecker checker, ProgressChecker terms, CurrentLease currentLease)
{
    /// <summary>Every election runs <see cref="Plain"/> and <see cref="Hosted"/>.</summary>
    public const int ServiceCount = 2;

    public const string InjectedFailure = "Injected service failure.";

    private async Task RunAsync(string service, Leadership leadership, CancellationToken lost)
    {
        // The current lease belongs to this leadership only if the leadership is still held after the read.
        var lease = currentLease.Value;
        var run = new WorkRun(host, service, leadership, leadership.IsHeld ? lease : null) { Progress = terms.Track(leadership) };

        // Hundreds of services would otherwise dominate the scenario.
        var oneIn = 4 + (plan.Keys.Length / 4);
        checker.OnBegan(run);
        try
        {
            await plan.DelayAsync(300, lost);
            while (!lost.IsCancellationRequested && plan.Generates(Feature.CallsFromServices, oneIn))
            {
                await host.Caller.CallAsync(leadership, lost);
            }

            FailAtRandom(3 * oneIn);
            if (run.Progress is { } progress)
            {
                await ReportUntilHungAsync(progress, 3 * oneIn, lost);
            }

            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
        catch (OperationCanceledException)
        {
            if (plan.Generates(Feature.SlowStops))
            {
                await plan.DelayAsync(1000, CancellationToken.None);
                run.Progress?.Report();
            }

            FailAtRandom(oneIn);
        }
        finally
        {
            checker.OnEnded(run);
        }
    }

    private async Task ReportUntilHungAsync(TermProgress progress, int oneIn, CancellationToken lost)
    {
        while (!progress.IsHung)
        {
            progress.Report();

            // A slow round ends close to the deadline, so that its report races with the miss.
            var roundMs = plan.Generates(Feature.SlowRounds, oneIn: 4) ? 950 + plan.Next(100) : 100;
            await Task.Delay(TimeSpan.FromMilliseconds(roundMs), TimeProvider.System, lost);
            if (plan.Generates(Feature.HungWork, oneIn))
            {
                progress.IsHung = true;
            }
        }
    }

    private void FailAtRandom(int oneIn)
    {
        if (plan.Generates(Feature.FailingServices, oneIn))
        {
            throw new IOException(InjectedFailure);
        }
    }

    internal sealed class Plain(RandomWork work) : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) =>
            work.RunAsync(nameof(Plain), leadership, lost);
    }

    internal sealed class Hosted(RandomWork work, Leadership leadership) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => work.RunAsync(nameof(Hosted), leadership, stoppingToken);
    }
}
