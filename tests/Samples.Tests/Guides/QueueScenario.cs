using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Samples.Tests.Guides;

/// <summary>Changes the leader while a queue's consumer is in the middle of an item, and requires completed work in every term.</summary>
internal sealed class QueueScenario : IAsyncDisposable
{
    private const int BatchSize = 5;

    /// <summary>Longer than the second after which a hosted service's stop is cancelled if the leadership has ended.</summary>
    public static readonly TimeSpan BeyondForcedStop = TimeSpan.FromSeconds(2);

    private readonly WorkLog _work = new();
    private readonly RecipeCluster _cluster;
    private readonly Func<RecipeMember, int, Task> _enqueueAsync;
    private int _lastItem;

    /// <summary>The consumer must pass each item to the injected <see cref="WorkLog"/>.</summary>
    public QueueScenario(
        Func<WebApplicationBuilder, WebApplication> recipe, Action<IServiceCollection> prepare, Func<RecipeMember, int, Task> enqueueAsync)
    {
        _cluster = new RecipeCluster(recipe, services => prepare(services.AddSingleton(_work)));
        _enqueueAsync = enqueueAsync;
    }

    /// <summary>Hands over from a to b during an item of this duration, and then back. Every item must run exactly once.</summary>
    public async Task RunHandOversAsync(TimeSpan itemDuration)
    {
        await _cluster.StartAsync();
        var first = await CompleteBatchAsync();

        var item = await StartLongItemAsync();
        var successor = _cluster.Standby;
        var handOver = _cluster.HandOverAsync();
        await Task.Delay(itemDuration, TimeProvider.System, TestContext.Current.CancellationToken);
        Assert.False(successor.Election.IsLeader, "The successor leads while an item is still being processed.");
        _work.Release(item);
        await handOver;
        Assert.Equal(first, await _work.WaitForCompletionAsync(item));

        var second = await CompleteBatchAsync();
        Assert.NotEqual(first, second);
        await _cluster.HandOverAsync();
        Assert.NotEqual(second, await CompleteBatchAsync());

        Assert.All(Enumerable.Range(1, _lastItem), each => Assert.Equal(1, _work.CountStarts(each)));
        Assert.Empty(_cluster.Errors);
    }

    /// <summary>Lets a lease expire during an item. That item must not be lost, and both members must work again when they lead.</summary>
    public async Task RunExpiryAsync(bool isCancellable)
    {
        await _cluster.StartAsync();
        await CompleteBatchAsync();
        await _cluster.HandOverAsync();
        await CompleteBatchAsync();

        var item = await StartLongItemAsync();
        await _cluster.ExpireLeaseAsync();
        await Task.Delay(BeyondForcedStop, TimeProvider.System, TestContext.Current.CancellationToken);
        if (isCancellable)
        {
            await _work.WaitForCancellationAsync(item);
        }

        _work.Release(item);
        await _cluster.WaitForSuccessorAsync();
        await _work.WaitForCompletionAsync(item);

        var third = await CompleteBatchAsync();
        await _cluster.HandOverAsync();
        Assert.NotEqual(third, await CompleteBatchAsync());
    }

    public ValueTask DisposeAsync()
    {
        _work.Dispose();
        return _cluster.DisposeAsync();
    }

    private async Task<int> StartLongItemAsync()
    {
        var item = ++_lastItem;
        _work.Hold(item);
        await _enqueueAsync(_cluster.Leader, item);
        await _work.WaitForStartAsync(item);
        return item;
    }

    /// <summary>Returns the worker that completed the whole batch. A consumer on the standby would take some of the items.</summary>
    private async Task<string> CompleteBatchAsync()
    {
        HashSet<string> workers = [];
        for (var count = 0; count < BatchSize; count++)
        {
            var item = ++_lastItem;
            await _enqueueAsync(_cluster.Leader, item);
            workers.Add(await _work.WaitForCompletionAsync(item));
        }

        return Assert.Single(workers);
    }
}
