using Failover;
using Microsoft.Extensions.Options;

namespace TaskDispatch.Records;

/// <summary>Records when the leader's lease will expire, because a frozen process can no longer report it.</summary>
public sealed class LeaseRecorder(
    [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election,
    MemberRecord record,
    IOptions<TaskDispatchOptions> options,
    TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        var recorded = 0L;
        while (options.Value.RecordDetails && await timer.WaitForNextTickAsync(stoppingToken))
        {
            // The clock is read first, so that a pause in between cannot make the lease look longer.
            var now = BootClock.NowNanoseconds;
            if (election.Leadership is { Remaining: { Ticks: > 0 } remaining } leadership
                && now + remaining.TotalNanoseconds > recorded + Interval.TotalNanoseconds)
            {
                recorded = now + (long)remaining.TotalNanoseconds;
                record.LeaseRenewed(leadership, now, recorded);
            }
        }
    }
}
