using Failover.Hosting;
using Failover.Leases;
using Failover.Sessions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Hosting;

public sealed class WarmUpGuardTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly LogRecorder _log = new();
    private readonly LeaseWatchdog _watchdog;
    private readonly SessionLease _lease;

    public WarmUpGuardTests()
    {
        _watchdog = new LeaseWatchdog(_time);
        _lease = new SessionLease(_time, _time.GetTimestampIn(Timing.Default.Lease), Timing.Default.SafetyMargin);
    }

    [Theory]
    [InlineData(0.1, false)]
    [InlineData(1.0, true)]
    [InlineData(null, true)]
    public async Task The_warm_up_needs_a_whole_core(double? cores, bool runs)
    {
        var hasRun = false;

        await RunAsync(cores is { } limit ? new CpuQuota(limit, "") : null, _ => Task.FromResult(hasRun = true));

        Assert.Equal(runs, hasRun);
        Assert.Equal(runs ? [] : [2515], _log.TakeIds());
    }

    [Fact]
    public async Task A_late_renewal_cancels_the_warm_up_while_the_lease_is_still_valid()
    {
        var running = RunAsync(null, token => Task.Delay(Timeout.InfiniteTimeSpan, _time, token));

        _time.Advance(TimeSpan.FromMilliseconds(750));

        await running.SoonAsync();
        Assert.Equal([2516], _log.TakeIds());
        Assert.True(_lease.Remaining > TimeSpan.FromSeconds(1));
    }

    public void Dispose()
    {
        _watchdog.Dispose();
        _log.Dispose();
    }

    private Task RunAsync(CpuQuota? quota, Func<CancellationToken, Task> warmUp) =>
        new WarmUpGuard(quota, Timing.Default, _watchdog, _log).RunAsync(_lease, warmUp, TestContext.Current.CancellationToken);
}
