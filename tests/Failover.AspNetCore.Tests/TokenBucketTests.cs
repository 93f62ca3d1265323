using Failover.AspNetCore.Routing;
using Microsoft.Extensions.Time.Testing;

namespace Failover.AspNetCore.Tests;

/// <summary>The arithmetic of the per-caller rate limits, on a fake clock.</summary>
public sealed class TokenBucketTests
{
    private readonly FakeTimeProvider _clock = new();

    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(600)]
    [InlineData(1_000_000)]
    public async Task The_permits_of_one_minute_are_available_without_waiting(int maxPerMinute)
    {
        var buckets = new TokenBuckets(maxPerMinute, _clock);

        Assert.True(await TakeAtOnceAsync(buckets, "ann", 1));
        Assert.True(await TakeAtOnceAsync(buckets, "ann", maxPerMinute - 1));
    }

    [Fact]
    public async Task A_bucket_refills_at_its_rate_and_holds_no_more_than_its_limit()
    {
        var buckets = new TokenBuckets(2, _clock);
        Assert.True(await TakeAtOnceAsync(buckets, "ann", 2));

        _clock.Advance(TimeSpan.FromSeconds(29));
        Assert.False(await TakeAtOnceAsync(buckets, "ann", 1));
        Assert.True(await TakeAtOnceAsync(buckets, "bob", 1));

        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(await TakeAtOnceAsync(buckets, "ann", 1));

        _clock.Advance(TimeSpan.FromHours(1));
        Assert.True(await TakeAtOnceAsync(buckets, "ann", 2));
        Assert.False(await TakeAtOnceAsync(buckets, "ann", 1));
    }

    [Fact]
    public async Task Requests_over_the_limit_wait_in_order_for_at_most_five_seconds()
    {
        var buckets = new TokenBuckets(60, _clock);
        await TakeAtOnceAsync(buckets, "ann", 60);

        Task<bool>[] queued = [.. Enumerable.Range(0, 5).Select(_ => TakeAsync(buckets, "ann", 1))];
        Assert.False(await TakeAtOnceAsync(buckets, "ann", 1));

        foreach (var request in queued)
        {
            Assert.False(request.IsCompleted);
            _clock.Advance(TimeSpan.FromSeconds(1));
            Assert.True(await request.SoonAsync());
        }
    }

    [Fact]
    public async Task A_request_that_is_cancelled_while_it_waits_is_not_counted()
    {
        var buckets = new TokenBuckets(60, _clock);
        await TakeAtOnceAsync(buckets, "ann", 60);
        using var aborted = new CancellationTokenSource();
        var waiting = buckets.TryTakeAsync("ann", 5, aborted.Token).AsTask();

        await aborted.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);

        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(await TakeAtOnceAsync(buckets, "ann", 1));
    }

    [Fact]
    public async Task Only_callers_with_a_full_bucket_are_removed_from_memory()
    {
        var buckets = new TokenBuckets(2, _clock);
        for (var caller = 0; caller < 1000; caller++)
        {
            await TakeAtOnceAsync(buckets, $"caller{caller}", 1);
        }

        _clock.Advance(TimeSpan.FromSeconds(59));
        await TakeAtOnceAsync(buckets, "ann", 2);
        _clock.Advance(TimeSpan.FromSeconds(1));

        Assert.False(await TakeAtOnceAsync(buckets, "ann", 1));
        Assert.Equal(1, buckets.CallerCount);
    }

    private static Task<bool> TakeAsync(TokenBuckets buckets, string caller, int permits) =>
        buckets.TryTakeAsync(caller, permits, TestContext.Current.CancellationToken).AsTask();

    private static Task<bool> TakeAtOnceAsync(TokenBuckets buckets, string caller, int permits)
    {
        var request = TakeAsync(buckets, caller, permits);
        Assert.True(request.IsCompleted);
        return request;
    }
}
