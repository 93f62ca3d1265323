using Failover.Storage;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Storage;

public sealed class WriteClockTests
{
    /// <summary>A proposal is retried, and appended again, while the flush of its first attempt hangs.</summary>
    [Fact]
    public async Task A_write_that_ends_does_not_hide_an_older_one_that_hangs()
    {
        var time = new FakeTimeProvider();
        var clock = new WriteClock(time);
        var flush = new TaskCompletionSource();
        var flushing = clock.TrackAsync(() => new ValueTask(flush.Task));
        var began = Assert.NotNull(clock.Since);

        time.Advance(TimeSpan.FromSeconds(1));
        await clock.TrackAsync(() => ValueTask.CompletedTask);
        Assert.Equal(began, clock.Since);

        flush.SetException(new IOException("The disk failed."));
        await Assert.ThrowsAsync<IOException>(flushing.AsTask);
        Assert.Null(clock.Since);
    }
}
