using Failover.Storage;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Storage;

public sealed class WriteClockTests
{
    private static readonly TimeSpan Fast = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task One_slow_write_is_ignored_and_two_count()
    {
        var clock = new WriteClock(_time);
        foreach (var (took, usual) in new[] { (Fast, TimeSpan.Zero), (Slow, Fast), (Fast, Fast), (Slow, Fast), (Slow, Slow) })
        {
            await clock.MeasureAsync(() =>
            {
                _time.Advance(took);
                return ValueTask.CompletedTask;
            });
            Assert.Equal(usual, clock.Typical);
            Assert.Null(clock.Since);
        }
    }
}
