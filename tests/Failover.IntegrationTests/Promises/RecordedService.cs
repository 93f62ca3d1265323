using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;
using Failover.Membership;

namespace Failover.IntegrationTests.Promises;

/// <summary>A leader service that records when it runs. It fails for a broken key, and can be slow to stop.</summary>
internal sealed class RecordedService(Application application, MemberInstance member, ClusterFeed feed, SafetyChecker safety)
    : LeaderService
{
    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        safety.OnLeading(member, new AppliedState(feed), leadership);
        application.Runs.Enqueue(new ServiceRun(leadership.Election, leadership.Term, member.Name));
        if (leadership.Key is { } key && KeyStore.IsBroken(key.Key))
        {
            throw new InvalidOperationException($"The key {key.Key} is broken.");
        }

        application.Running[leadership] = member.Name;
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(application.StopDelay, TimeProvider.System, CancellationToken.None);
        application.Running.TryRemove(leadership, out _);
    }
}
