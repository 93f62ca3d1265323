using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>An election that only a non-voting member uses is removed and created again, while witnesses watch it.</summary>
public sealed class RemovalTests
{
    private const string Election = "reports";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Terms_continue_after_a_removal_and_a_restart_of_all_voters()
    {
        var registered = Election;
        await using var cluster = new TestCluster(
            3,
            failover => failover.AddElection(registered),
            options =>
            {
                TolerantTimings.Apply(options);
                options.Witness = options.Member is not ("worker" or "observer");
            });
        await cluster.StartAsync();
        registered = "other";
        await cluster.JoinAsync("observer");
        registered = Election;
        await cluster.JoinAsync("worker");
        var operations = cluster["observer"].Operations();
        var term = await WaitForTermAsync(cluster, operations);

        var rejected = await RemoveAsync(operations, "first");
        Assert.Equal(OperatorOutcome.Conflict, rejected.Outcome);
        Assert.Contains("in use by worker", rejected.Message, StringComparison.Ordinal);

        await cluster.StopAsync("worker");
        await cluster.WaitUntilAsync(
            () => operations.Status.Members.All(member => member.Name != "worker"), () => "the worker still has a session");
        var removed = await RemoveAsync(operations, "second");
        Assert.True(removed.Done, removed.Message);
        await cluster.WaitUntilAsync(
            () => cluster.Running.All(member => Find(member.Operations()) is null), () => "a member still has the election");
        Assert.Null(await operations.ExplainAsync(Election, Cancellation));
        await cluster.WaitUntilAsync(
            () => cluster.Names.All(voter => cluster[voter].Election(Election).Current.IsVacant), () => "a witness still sees a leader");

        foreach (var voter in cluster.Names)
        {
            await cluster.StopAsync(voter);
            await cluster.StartAsync(voter);
        }

        await cluster.JoinAsync("worker");
        Assert.True(await WaitForTermAsync(cluster, operations) > Math.Max(term, removed.Term));
    }

    private static async Task<long> WaitForTermAsync(TestCluster cluster, IFailoverOperations operations)
    {
        await cluster.WaitUntilAsync(() => Find(operations)?.Leader is not null, () => "the observer sees no leader");
        return Find(operations)!.Term;
    }

    private static ElectionStatus? Find(IFailoverOperations operations) =>
        operations.Status.Elections.FirstOrDefault(election => election.Name == Election);

    private static Task<OperatorResult> RemoveAsync(IFailoverOperations operations, string key) =>
        operations.ExecuteAsync(new OperatorCommand.RemoveElection(Election, new OperatorNote("ann", "renamed", key)), Cancellation);
}
