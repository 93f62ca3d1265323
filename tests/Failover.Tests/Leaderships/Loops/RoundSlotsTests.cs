using Failover.Leaderships;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>The queue behind <see cref="LeaderLoopOptions.MaxConcurrency"/>.</summary>
public sealed class RoundSlotsTests
{
    private readonly Task _never = new TaskCompletionSource().Task;
    private readonly ManualTime _time = new();
    private readonly RoundSlots _slots;

    public RoundSlotsTests() => _slots = new RoundSlots(2, new WaitAllowance(TimeSpan.FromSeconds(20), _time), _time);

    [Fact]
    public async Task Slots_pass_in_order_and_a_newcomer_does_not_overtake()
    {
        await TakeAllAsync();
        var waiting = new Queue<Task<bool>>(Enumerable.Range(0, 5).Select(_ => _slots.TryTakeAsync(_never)));

        for (var turn = 0; turn < 20; turn++)
        {
            _slots.Release();
            waiting.Enqueue(_slots.TryTakeAsync(_never));

            Assert.True(await waiting.Dequeue().SoonAsync());
            Assert.DoesNotContain(waiting, wait => wait.IsCompleted);
        }
    }

    [Fact]
    public async Task A_stop_that_races_with_a_release_loses_no_slot()
    {
        for (var attempt = 0; attempt < 1000; attempt++)
        {
            await TakeAllAsync();
            var stop = new TaskCompletionSource();
            var wait = _slots.TryTakeAsync(stop.Task);

            await Task.WhenAll(Task.Run(stop.SetResult, TestContext.Current.CancellationToken), ReleaseAsync());

            _slots.Release();
            if (await wait.SoonAsync())
            {
                _slots.Release();
            }
        }

        await TakeAllAsync();
        Assert.False(_slots.TryTakeAsync(_never).IsCompleted);
    }

    [Fact]
    public async Task The_allowance_is_used_while_any_slot_is_taken()
    {
        await TakeAllAsync();
        for (var step = 0; step < 2; step++)
        {
            _slots.Release();
            _time.Advance(TimeSpan.FromSeconds(3));
        }

        Assert.Equal(TimeSpan.FromSeconds(3), _time.GetElapsedTime(0, _slots.Allowance.Used));
    }

    private Task ReleaseAsync() => Task.Run(_slots.Release, TestContext.Current.CancellationToken);

    private async Task TakeAllAsync()
    {
        Assert.True(await _slots.TryTakeAsync(_never).SoonAsync());
        Assert.True(await _slots.TryTakeAsync(_never).SoonAsync());
    }
}
