using Failover.Diagnostics;
using Failover.Leaderships;
using Failover.Leases;
using Failover.Sessions;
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
            var leadership = new HeldLeadership("orders", 1, lease, watchdog) { Owner = new Failover.Testing.FakeElection("orders") };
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
        var time = new FakeTimeProvider();
        var blocked = new BlockedThreadPool();
        var probe = new ThreadPoolProbe(time);
        time.Advance(TimeSpan.FromSeconds(1));
        var whileBlocked = probe.Delay;
        blocked.Dispose();
        Assert.True(SpinWait.SpinUntil(() => probe.HasRun, Eventually.Limit));
        time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal((TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1)), (whileBlocked, probe.Delay));
    }

    [Fact]
    public void Starvation_is_reported_once_after_a_lease_and_stops_renewals_after_the_maximum_delay()
    {
        var time = new FakeTimeProvider();
        using var log = new LogRecorder();
        using var metrics = new FailoverMetrics(() => null);
        var monitor = new ThreadPoolMonitor(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(10), time, metrics, log);
        using (new BlockedThreadPool())
        {
            Assert.False(IsStarvedTooLongAfter(seconds: 0));
            Assert.False(IsStarvedTooLongAfter(seconds: 2));
            Assert.Empty(log.TakeIds());

            Assert.False(IsStarvedTooLongAfter(seconds: 8));
            Assert.True(IsStarvedTooLongAfter(seconds: 1));
            Assert.Equal([2517], log.TakeIds());
        }

        Assert.True(SpinWait.SpinUntil(() => !monitor.IsStarvedTooLong, Eventually.Limit));

        bool IsStarvedTooLongAfter(int seconds)
        {
            time.Advance(TimeSpan.FromSeconds(seconds));
            monitor.Check();
            return monitor.IsStarvedTooLong;
        }
    }

    [Fact]
    public void A_starvation_is_noticed_within_a_lease_even_if_the_maximum_delay_is_long()
    {
        var (time, lease) = (new FakeTimeProvider(), TimeSpan.FromSeconds(2));
        using var log = new LogRecorder();
        using var metrics = new FailoverMetrics(() => null);
        var monitor = new ThreadPoolMonitor(lease, TimeSpan.FromHours(1), time, metrics, log);
        var lastResponsive = monitor.Probe();
        Assert.True(SpinWait.SpinUntil(() => lastResponsive.HasRun, Eventually.Limit));

        using var blocked = new BlockedThreadPool();
        time.Advance(lease / 2);
        monitor.Check();
        time.Advance(lease / 2);

        Assert.True(monitor.CreateReport()?.IsStarved(lease));
    }

    [Fact]
    public void All_callers_share_one_probe_whose_delay_is_reported_until_the_next_probe_has_run()
    {
        var time = new FakeTimeProvider();
        using var log = new LogRecorder();
        using var metrics = new FailoverMetrics(() => null);
        var monitor = new ThreadPoolMonitor(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(10), time, metrics, log);
        Assert.Null(monitor.CreateReport());

        WhileBlocked(probe =>
        {
            time.Advance(TimeSpan.FromSeconds(3));
            Assert.Same(probe, monitor.Probe());
            Assert.Equal(new ThreadPoolReport(3_000, 3_000), monitor.CreateReport());
        });
        WhileBlocked(_ =>
        {
            time.Advance(TimeSpan.FromMilliseconds(50));
            Assert.Equal(new ThreadPoolReport(3_000, 3_050), monitor.CreateReport());
        });

        Assert.Equal(new ThreadPoolReport(50, 50), monitor.CreateReport());

        void WhileBlocked(Action<ThreadPoolProbe> check)
        {
            ThreadPoolProbe probe;
            using (new BlockedThreadPool())
            {
                probe = monitor.Probe();
                check(probe);
            }

            Assert.True(SpinWait.SpinUntil(() => probe.HasRun, Eventually.Limit));
        }
    }
}
