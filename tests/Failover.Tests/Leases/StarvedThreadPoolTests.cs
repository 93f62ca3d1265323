using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leases;

/// <summary>Safety rule 5: a starved thread pool cannot delay the end of a leadership.</summary>
[Collection<RunsAlone>]
public sealed class StarvedThreadPoolTests
{
    private const int Blockers = 400;

    [Fact]
    public void Leadership_ends_in_time_while_every_pool_thread_is_blocked()
    {
        var clock = BootTimeProvider.Instance;
        // Not disposed, because the blocked threads may still be using it.
        var release = new ManualResetEventSlim();
        using var cancelled = new ManualResetEventSlim();
        var canaryRan = false;
        using var watchdog = new LeaseWatchdog(clock);
        for (var i = 0; i < Blockers; i++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => release.Wait(Eventually.Limit), null);
        }

        ThreadPool.UnsafeQueueUserWorkItem(_ => Volatile.Write(ref canaryRan, true), null);
        try
        {
            // A long margin, so that a busy machine cannot exhaust it. The canary shows that the thread pool was not involved.
            var margin = TimeSpan.FromSeconds(30);
            var until = clock.GetTimestampIn(margin + TimeSpan.FromMilliseconds(300));
            var lease = new SessionLease(clock, until, margin);
            var leadership = new HeldLeadership("orders", 1, lease, watchdog);
            leadership.FollowLease(reason => leadership.End(reason));
            leadership.Token.Register(cancelled.Set);
            watchdog.Watch(lease, () => { });

            Assert.True(cancelled.Wait(Eventually.Limit, TestContext.Current.CancellationToken));
            var now = clock.GetTimestamp();

            Assert.True(now >= lease.ExpiresAt, "it was cancelled too early");
            Assert.True(now < until, $"it was cancelled {clock.GetElapsedTime(until, now).TotalMilliseconds} ms after the lease's end");
            Assert.False(leadership.IsHeld);
            Assert.False(Volatile.Read(ref canaryRan), "the thread pool was not starved");
        }
        finally
        {
            release.Set();
        }
    }

    [Fact]
    public void A_probe_measures_how_long_the_thread_pool_is_blocked()
    {
        var (time, release) = (new FakeTimeProvider(), new ManualResetEventSlim());
        for (var i = 0; i < Blockers; i++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => release.Wait(Eventually.Limit), null);
        }

        var probe = new ThreadPoolProbe(time);
        time.Advance(TimeSpan.FromSeconds(1));
        var whileBlocked = probe.Delay;
        release.Set();
        Assert.True(SpinWait.SpinUntil(() => probe.HasRun, Eventually.Limit));
        time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal((TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1)), (whileBlocked, probe.Delay));
    }
}
