using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Operators' commands that a leader service sends for its own election.</summary>
public sealed class LeaderServiceCommandTests
{
    private const string Election = "work";

    [Fact]
    public async Task A_handover_of_its_own_leadership_returns_at_once_and_completes_when_the_service_ends()
    {
        var result = new TaskCompletionSource<OperatorResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                failover.Services.AddSingleton(result);
                failover.AddElection(Election).AddLeaderService<HandOverOnce>(Election);
            },
            options =>
            {
                TolerantTimings.Apply(options);
                options.OperationTimeout = TimeSpan.FromMinutes(5);
            });
        await cluster.StartAsync();

        var first = await result.Task.WaitAsync(cluster.Patience, TestContext.Current.CancellationToken);

        Assert.Equal(OperatorOutcome.Unknown, first.Outcome);
        Assert.Contains("let ExecuteAsync return", first.Message, StringComparison.Ordinal);
        var next = await cluster.WaitForLeaderAsync(Election, afterTerm: 1);
        var repeated = await HandOverOnce.HandOverAsync(next.Operations());
        Assert.Equal(OperatorOutcome.Done, repeated.Outcome);
    }

    /// <summary>Hands over the first leadership as soon as another member is eligible, and awaits the result.</summary>
    private sealed class HandOverOnce(IFailoverOperations operations, TaskCompletionSource<OperatorResult> result) : LeaderService
    {
        public static Task<OperatorResult> HandOverAsync(IFailoverOperations operations) => operations.ExecuteAsync(
            new OperatorCommand.HandOverLeadership(Election, null, new OperatorNote("service", "tired", "the-key")), CancellationToken.None);

        protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            if (leadership.Term == 1)
            {
                while ((await operations.ExplainAsync(Election, lost))?.Candidates.Count(candidate => candidate.Rank is not null) != 3)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(5), TimeProvider.System, lost);
                }

                result.TrySetResult(await HandOverAsync(operations));
                return;
            }

            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, lost);
        }
    }
}
