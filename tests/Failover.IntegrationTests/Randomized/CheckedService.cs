using Failover.Membership;

namespace Failover.IntegrationTests.Randomized;

/// <summary>A leader service that reports to the safety checker for as long as it leads.</summary>
internal sealed class CheckedService(MemberInstance member, ClusterFeed feed, SafetyChecker safety) : LeaderService
{
    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var state = new AppliedState(feed);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(10));
        do
        {
            safety.OnLeading(member, state, leadership);
        }
        while (await timer.WaitForNextTickAsync(lost));
    }
}
