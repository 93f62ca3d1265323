using Failover.Diagnostics;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Diagnostics;

public sealed class TimerGridTests
{
    [Theory]
    [InlineData(0, 1_000, 1_000)]
    [InlineData(300, 1_000, 700)]
    [InlineData(300, 5_000, 4_700)]
    [InlineData(996, 1_000, 1_004)]
    [InlineData(300, 1_500, 1_500)]
    [InlineData(300, 50, 50)]
    public void Intervals_of_whole_seconds_end_at_a_whole_second(int nowMs, int intervalMs, int expectedMs)
    {
        var time = new FakeTimeProvider();
        time.Advance(TimeSpan.FromMilliseconds(nowMs));

        Assert.Equal(expectedMs, TimerGrid.Align(TimeSpan.FromMilliseconds(intervalMs), time).TotalMilliseconds, tolerance: 0.1);
    }
}
