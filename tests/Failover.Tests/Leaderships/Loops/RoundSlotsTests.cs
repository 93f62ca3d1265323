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

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_waiter_keeps_the_slot_if_a_stop_and_a_release_both_arrive_before_it_resumes(bool isStopFirst)
    {
        await TakeAllAsync();
        var stop = new TaskCompletionSource();
        Action first = isStopFirst ? stop.SetResult : _slots.Release;
        Action second = isStopFirst ? _slots.Release : stop.SetResult;
        var wait = TakeAndInterruptAsync(stop.Task, beforeResuming: second);

        first();

        Assert.True(await wait.SoonAsync());
        Assert.True(stop.Task.IsCompleted);
        var next = _slots.TryTakeAsync(_never);
        Assert.False(next.IsCompleted);
        _slots.Release();
        Assert.True(await next.SoonAsync());
    }

    [Fact]
    public async Task A_release_after_a_stopped_wait_frees_the_slot()
    {
        await TakeAllAsync();
        var stop = new TaskCompletionSource();
        var wait = _slots.TryTakeAsync(stop.Task);
        stop.SetResult();
        Assert.False(await wait.SoonAsync());

        _slots.Release();

        Assert.True(await _slots.TryTakeAsync(_never).SoonAsync());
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

    /// <summary>Waits for a slot, and runs an action after the waiter has been woken, but before it executes its next statement.</summary>
    /// <remarks>The runtime restores the waiter's execution context at that moment, which calls the handler of an async local.</remarks>
    private Task<bool> TakeAndInterruptAsync(Task stop, Action beforeResuming)
    {
        Action? pending = null;
        var isWaiter = new AsyncLocal<bool>(change =>
        {
            if (change.CurrentValue)
            {
                Interlocked.Exchange(ref pending, null)?.Invoke();
            }
        });
        isWaiter.Value = true;
        var wait = _slots.TryTakeAsync(stop);
        isWaiter.Value = false;
        pending = beforeResuming;
        return wait;
    }

    private async Task TakeAllAsync()
    {
        Assert.True(await _slots.TryTakeAsync(_never).SoonAsync());
        Assert.True(await _slots.TryTakeAsync(_never).SoonAsync());
    }
}
