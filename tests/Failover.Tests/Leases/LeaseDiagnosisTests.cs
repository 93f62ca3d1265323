using Failover.Diagnostics;
using Failover.Leases;
using Failover.Sessions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leases;

public sealed class LeaseDiagnosisTests
{
    [Theory]
    [InlineData(0, 0, 10, 1_050, 2510)]
    [InlineData(1_900, 0, 1_800, 1_900, 2511)]
    [InlineData(0, 1_600, 900, 1_050, 2512)]
    [InlineData(600, 0, 5_000, 0, 2513)]
    [InlineData(20, 30, 40, 50, null)]
    public void The_log_names_the_cause_that_explains_the_other_delays(int gc, int throttled, int paused, int threadPool, int? eventId)
    {
        using var log = new LogRecorder();

        new LocalDelays(Ms(gc), Ms(throttled), Ms(paused), Ms(threadPool)).Report(log, threshold: Ms(500));

        Assert.Equal(eventId is { } id ? [id] : [], log.TakeIds());

        static TimeSpan Ms(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
    }

    [Theory]
    [InlineData(true, "If that disk is slow")]
    [InlineData(false, "Remove blocking calls")]
    [InlineData(false, "Parallel.ForEachAsync")]
    public void Starvation_is_blamed_on_the_application_only_if_the_log_was_not_being_flushed(bool wasLogWritten, string advice)
    {
        using var log = new LogRecorder();

        new LocalDelays { ThreadPool = TimeSpan.FromSeconds(1) }.Report(log, threshold: TimeSpan.FromSeconds(0.5), wasLogWritten);

        Assert.Contains(advice, Assert.Single(log.Of(2510)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_pause_is_reported_only_if_the_lease_expired(bool expires)
    {
        // So long that no real GC pause or throttling can compete with the simulated pause.
        var (time, timing) = (new FakeTimeProvider(), Timing.Default with { Lease = TimeSpan.FromHours(1) });
        using var log = new LogRecorder();
        using var watchdog = new LeaseWatchdog(time);
        using var metrics = new FailoverMetrics(() => null);
        var threadPool = new ThreadPoolMonitor(timing.Lease, timing.Lease, time, metrics, log);
        var diagnosis = new LeaseDiagnosis(timing, time, watchdog, threadPool, log);
        diagnosis.OnConfirmed(new SessionLease(time, time.GetTimestampIn(timing.Lease), timing.SafetyMargin));
        var isWaiting = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        watchdog.Watch(() => long.MinValue, isWaiting.SetResult);
        await isWaiting.Task.SoonAsync();

        time.Advance(expires ? 10 * timing.Lease : timing.Lease / 2);
        diagnosis.OnEnded();

        Assert.Equal(expires ? [2513] : [], log.TakeIds());
    }
}
