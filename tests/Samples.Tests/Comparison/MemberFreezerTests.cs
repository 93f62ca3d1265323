using TaskDispatch.Cluster;
using TaskDispatch.Store;

namespace Samples.Tests.Comparison;

/// <summary>The freezer controls whether a frozen leader blocks the other writers of its database.</summary>
public sealed class MemberFreezerTests : IAsyncLifetime
{
    private const int Freezes = 15;

    private readonly DispatchCluster _cluster = new(size: 1);
    private readonly CancellationToken _cancellation = TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _cluster.Store.InitializeAsync(_cancellation);
        _cluster.StartAll();
        Assert.NotNull(await _cluster.Records.WaitForAsync(line => line.Kind == global::TaskDispatch.Records.RecordKind.Act, 0, TimeSpan.FromMinutes(2)));
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_busy_leader_is_frozen_with_the_database_free_or_locked_as_wanted()
    {
        await using var feed = new TaskFeed(_cluster.Store, tasksPerSecond: 50, rounds: 10);
        feed.Start();
        var freezer = new MemberFreezer(_cluster);
        for (var freeze = 0; freeze < Freezes; freeze++)
        {
            await freezer.FreezeAsync("n1", _cancellation);
            await _cluster.Store.EnqueueAsync(new NewTask($"freeze {freeze}", "", 1), _cancellation);
            await freezer.ResumeAsync("n1");

            // At another moment of its work each time.
            await Task.Delay(TimeSpan.FromMilliseconds(30 + (10 * freeze)), TimeProvider.System, _cancellation);
        }

        Assert.True((await freezer.FreezeWritingAsync("n1", _cancellation)).HasLock);
        var locked = Task.Run(() => _cluster.Store.EnqueueAsync(new NewTask("locked", "", 1), _cancellation));
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, _cancellation);
        Assert.False(locked.IsCompleted);

        // The clients catch up on their backlog, and no task is lost.
        var brought = feed.Generated;
        await freezer.ResumeAsync("n1");
        await locked;
        while (feed.Acknowledged < brought)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, _cancellation);
        }

        var verdict = await feed.FinishAsync(TimeSpan.FromMinutes(2));
        Assert.Equal((0, 0), (verdict.Lost, verdict.Counts.RecordedTwice));
    }
}
