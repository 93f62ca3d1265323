using Failover.Leases;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>The round of every loop. At random, it makes calls, throws, and stops slowly. It hangs with its term's services.</summary>
internal sealed class RandomRound(
    Plan plan, RandomHost host, WorkChecker work, RoundChecker rounds, ProgressChecker terms, CurrentLease currentLease) : ILeaderRound
{
    public async Task RunAsync(Leadership leadership, CancellationToken lost)
    {
        var lease = currentLease.Value;
        var run = new WorkRun(host, nameof(RandomRound), leadership, leadership.IsHeld ? lease : null)
        {
            Progress = terms.Track(leadership),
        };

        // Rounds repeat, so their faults would otherwise dominate the scenario.
        var oneIn = 20 + (4 * plan.Keys.Length);
        work.OnBegan(run);
        rounds.OnBegan(run);
        try
        {
            await WorkAsync(run, oneIn, lost);
            rounds.OnCompleted(run);
        }
        catch (OperationCanceledException) when (plan.Generates(Feature.SlowStops, oneIn: 4))
        {
            await plan.DelayAsync(300, CancellationToken.None);
        }
        finally
        {
            rounds.OnEnded(run);
            work.OnEnded(run);
        }
    }

    private async Task WorkAsync(WorkRun run, int oneIn, CancellationToken lost)
    {
        await plan.DelayAsync(plan.Keys.Length < 100 ? 100 : 3, lost);
        if (plan.Generates(Feature.CallsFromServices, oneIn))
        {
            await host.Caller.CallAsync(run.Leadership, lost);
        }

        if (plan.Generates(Feature.FailingServices, oneIn))
        {
            throw new IOException(RandomWork.InjectedFailure);
        }

        while (run.Progress is { IsHung: true } || rounds.MustKeepSlot(run))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, lost);
        }
    }
}
