using Comparison.Serving;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Samples.Tests.Comparison;

/// <summary>The cost of the lesson's state does not depend on the number of pages.</summary>
public sealed class StateFeedTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task One_computation_serves_a_hundred_pages()
    {
        var computations = 0;
        await using var feed = new StateFeed(() => new LessonState($"{Interlocked.Increment(ref computations)}", Phones: null), _time);
        using var stop = new CancellationTokenSource();
        MemoryStream[] pages = [.. Enumerable.Range(0, 100).Select(_ => new MemoryStream())];
        Task[] streams = [.. pages.Select(page => Open(feed, page, stop.Token))];

        _time.Advance(TimeSpan.FromMilliseconds(250));

        await Eventually.TrueAsync(() => Array.TrueForAll(pages, page => page.Length > 0));
        await stop.CancelAsync();
        await Task.WhenAll(streams);
        Assert.Equal(1, computations);
        Assert.All(pages, page => Assert.Equal("data: 1\n\n"u8.ToArray(), page.ToArray()));
    }

    [Fact]
    public async Task A_failed_computation_ends_the_open_streams_but_not_the_feed()
    {
        var computations = 0;
        await using var feed = new StateFeed(
            () => ++computations == 1 ? throw new InvalidOperationException() : new LessonState("2", Phones: null), _time);
        using var stop = new CancellationTokenSource();
        using var page = new MemoryStream();
        var failed = Open(feed, page, stop.Token);
        _time.Advance(TimeSpan.FromMilliseconds(250));
        await Assert.ThrowsAsync<InvalidOperationException>(() => failed);

        var reconnected = Open(feed, page, stop.Token);
        _time.Advance(TimeSpan.FromMilliseconds(250));

        await Eventually.TrueAsync(() => page.Length > 0);
        await stop.CancelAsync();
        await reconnected;
    }

    private static Task Open(StateFeed feed, Stream page, CancellationToken stop) =>
        feed.SendAsync(new DefaultHttpContext { Response = { Body = page } }, state => state.Projector, stop);
}
