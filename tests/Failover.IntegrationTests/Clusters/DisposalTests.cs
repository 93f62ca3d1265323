using System.Collections.Concurrent;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>A disposed member leaves nothing running.</summary>
public sealed class DisposalTests
{
    [Fact]
    public async Task Stopped_and_crashed_members_leave_no_timer()
    {
        var clock = new CountingClock();
        await using var cluster = new TestCluster(3, failover =>
        {
            failover.Services.AddKeyedSingleton<TimeProvider>("Failover", clock);
            failover.AddElection("work");
        });
        await cluster.StartAsync();
        await cluster.JoinAsync("w1");
        await cluster.WaitForCandidatesAsync("work");
        await cluster.WaitForLeaderAsync("work");
        Assert.NotEmpty(clock.Timers);

        await cluster.StopAsync("w1");
        await cluster.CrashAsync("n1");
        await Task.WhenAll(cluster.StopAsync("n2"), cluster.StopAsync("n3"));

        await cluster.WaitUntilAsync(() => clock.Timers.IsEmpty, () => $"timers of {string.Join(", ", clock.Timers.Values)} are left");
    }

    /// <summary>The system's clock, with a list of the timers that have not been disposed.</summary>
    private sealed class CountingClock : TimeProvider
    {
        public ConcurrentDictionary<ITimer, TimeSpan> Timers { get; } = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = new CountedTimer(base.CreateTimer(callback, state, dueTime, period), this);
            Timers[timer] = dueTime;
            return timer;
        }

        private sealed class CountedTimer(ITimer inner, CountingClock clock) : ITimer
        {
            public bool Change(TimeSpan dueTime, TimeSpan period) => inner.Change(dueTime, period);

            public void Dispose()
            {
                inner.Dispose();
                clock.Timers.TryRemove(this, out _);
            }

            public ValueTask DisposeAsync()
            {
                Dispose();
                return ValueTask.CompletedTask;
            }
        }
    }
}
