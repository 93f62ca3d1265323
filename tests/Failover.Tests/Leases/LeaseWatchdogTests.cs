using Failover.Leases;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leases;

/// <summary>Safety rule 5: an expired lease is signalled promptly.</summary>
public sealed class LeaseWatchdogTests
{
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(200);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task An_expiry_ends_every_leadership_of_the_lease_and_notifies_the_driver()
    {
        using var watchdog = new LeaseWatchdog(_time);
        var lease = new SessionLease(_time, _time.GetTimestampIn(TimeSpan.FromSeconds(2)), Margin);
        var expired = new TaskCompletionSource<string>();
        var reported = new List<string>();
        lease.OnEnded(reported.Add);
        lease.OnEnded(_ => reported.Add("second"));
        watchdog.Watch(lease, () => expired.SetResult("driver"));

        _time.Advance(TimeSpan.FromSeconds(1.8));

        Assert.Equal("driver", await expired.Task.SoonAsync());
        Assert.Equal(["second", "the lease expired"], reported.Order());
    }

    [Fact]
    public async Task An_extended_lease_is_left_alone()
    {
        using var watchdog = new LeaseWatchdog(_time);
        var lease = new SessionLease(_time, _time.GetTimestampIn(TimeSpan.FromSeconds(2)), Margin);
        var polled = new SemaphoreSlim(0);
        watchdog.Watch(lease, () => Assert.Fail("it did not lapse"));
        watchdog.Watch(
            () =>
            {
                polled.Release();
                return long.MaxValue;
            },
            () => { });
        _time.Advance(TimeSpan.FromSeconds(1));
        lease.TryExtend(_time.GetTimestampIn(TimeSpan.FromSeconds(2)));
        _time.Advance(TimeSpan.FromSeconds(1.5));

        // Wait for two checks, so that at least the second starts after the clock has advanced.
        while (polled.Wait(0, TestContext.Current.CancellationToken))
        {
        }

        await polled.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
        await polled.WaitAsync(TestContext.Current.CancellationToken).SoonAsync();
        Assert.False(lease.IsEndNotified);
        Assert.True(lease.IsValid);
    }

    [Fact]
    public async Task A_deadline_that_outlives_the_host_is_still_watched()
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var watchdog = new LeaseWatchdog(_time);
        var due = _time.GetTimestampIn(TimeSpan.FromSeconds(2));
        watchdog.Watch(() => due, ended.SetResult, outlivesHost: true);
        watchdog.Watch(() => due, () => Assert.Fail("its host is gone"));

        watchdog.Dispose();
        _time.Advance(TimeSpan.FromSeconds(3));

        await ended.Task.SoonAsync();
    }

    [Fact]
    public async Task A_lease_that_the_driver_ended_is_not_reported_as_expired()
    {
        using var watchdog = new LeaseWatchdog(_time);
        var lease = new SessionLease(_time, _time.GetTimestampIn(TimeSpan.FromSeconds(2)), Margin);
        var later = new TaskCompletionSource();
        watchdog.Watch(lease, () => Assert.Fail("the driver ended it"));
        lease.End("session closed");
        watchdog.Watch(() => _time.GetTimestamp(), later.SetResult);
        _time.Advance(TimeSpan.FromSeconds(5));

        await later.Task.SoonAsync();
        Assert.True(lease.IsEndNotified);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_callback_that_throws_fails_the_member_and_does_not_stop_the_watch(bool throwsWhenPolled)
    {
        var failed = new TaskCompletionSource<Exception>();
        using var watchdog = new LeaseWatchdog(_time) { Failed = failed.SetResult };
        var (reached, error) = (new TaskCompletionSource(), new InvalidOperationException("broken"));
        watchdog.Watch(() => throwsWhenPolled ? throw error : _time.GetTimestamp(), () => throw error);
        watchdog.Watch(() => _time.GetTimestamp(), reached.SetResult);

        await reached.Task.SoonAsync();
        Assert.Same(error, await failed.Task.SoonAsync());
    }

    [Fact]
    public async Task A_token_callback_that_blocks_delays_neither_other_tokens_nor_the_watchdog()
    {
        using var watchdog = new LeaseWatchdog(_time);
        var release = new ManualResetEventSlim();
        using var blocking = new CancellationTokenSource();
        using var alsoBlocking = new CancellationTokenSource();
        using var other = new CancellationTokenSource();
        blocking.Token.Register(() => release.Wait(Eventually.Limit));
        alsoBlocking.Token.Register(() => release.Wait(Eventually.Limit));
        var otherCancelled = other.Token.CancelledAsync();
        var due = new TaskCompletionSource();

        watchdog.Cancel(blocking);
        watchdog.Cancel(alsoBlocking);
        watchdog.Cancel(other);
        watchdog.Watch(() => _time.GetTimestamp(), due.SetResult);

        await otherCancelled;
        await due.Task.SoonAsync();
        Assert.False(release.IsSet);
        release.Set();
    }

    [Fact]
    public async Task A_throwing_token_callback_does_not_stop_the_watchdog()
    {
        using var watchdog = new LeaseWatchdog(_time);
        using var broken = new CancellationTokenSource();
        using var other = new CancellationTokenSource();
        broken.Token.Register(() => throw new InvalidOperationException("broken"));
        var otherCancelled = other.Token.CancelledAsync();

        watchdog.Cancel(broken);
        watchdog.Cancel(other);

        await otherCancelled;
    }
}
