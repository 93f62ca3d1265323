using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;

namespace Samples.Tests.Comparison;

/// <summary>The same freeze with and without the fence. The frozen leader still has a result to write when it resumes.</summary>
public sealed class FenceSwitchTests
{
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(2);

    private readonly CancellationToken _cancellation = TestContext.Current.CancellationToken;

    [LongFact]
    public async Task A_replaced_leader_is_rejected_with_the_fence_and_writes_without_it()
    {
        await using var column = new Column(PromotionMode.Automatic, new Workload(TasksPerSecond: 20, HashRounds: 2_000));
        await column.StartAsync(HangTimeout, _cancellation);
        column.StartWork();
        await FreezeUntilAsync(column, () => column.Counter.LateWrites.Rejected > 0);
        Assert.Equal(0, column.Counter.LateWrites.Accepted);

        await column.SetFenceAsync(isOn: false, _cancellation);
        var refused = column.Counter.LateWrites.Rejected;
        await FreezeUntilAsync(column, () => column.Counter.LateWrites.Accepted > 0);
        Assert.Equal(refused, column.Counter.LateWrites.Rejected);
    }

    [LongFact]
    public async Task Starting_over_restores_the_fence()
    {
        await using var column = new Column(PromotionMode.Automatic, new Workload(TasksPerSecond: 20, HashRounds: 2_000));
        await column.StartAsync(HangTimeout, _cancellation);
        await column.SetFenceAsync(isOn: false, _cancellation);

        await column.StartOverAsync(_cancellation);

        column.StartWork();
        await FreezeUntilAsync(column, () => column.Counter.LateWrites.Rejected + column.Counter.LateWrites.Accepted > 0);
        Assert.Equal(0, column.Counter.LateWrites.Accepted);
    }

    /// <summary>On a busy machine the next leader may be late, or the freeze hits another write: then the same is done again.</summary>
    private async Task FreezeUntilAsync(Column column, Func<bool> isSeen)
    {
        while (!isSeen())
        {
            await column.WaitUntilHealthyAsync(HangTimeout, _cancellation);
            await column.Faults.ApplyAsync(FaultKind.HangLeader, TimeSpan.FromSeconds(6), _cancellation);
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, _cancellation);
        }
    }
}
