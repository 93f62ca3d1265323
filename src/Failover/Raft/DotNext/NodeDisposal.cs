namespace Failover.Raft;

/// <summary>Disposes of a Raft node without raising <see cref="TaskScheduler.UnobservedTaskException"/> in the application.</summary>
internal sealed class NodeDisposal(RaftNode node) : IAsyncDisposable
{
    /// <summary>When it stops, DotNext fails the tasks behind these waits, even if they have no waiter.</summary>
    public async ValueTask DisposeAsync()
    {
        await node.DisposeAsync().ConfigureAwait(false);

        // A completed task takes precedence over the token, which only ensures that nothing is waited for.
        var noWait = new CancellationToken(canceled: true);
        await Task.WhenAll(
                node.WaitForLeaderAsync(Timeout.InfiniteTimeSpan, noWait),
                node.WaitForLeadershipAsync(noWait),
                node.Readiness.WaitAsync(noWait))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
