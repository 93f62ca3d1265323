namespace Comparison.Serving;

/// <summary>
/// Computes the lesson's state once per tick, and sends it to all pages as server-sent events. This process also carries the members'
/// traffic, so its work must not grow with the number of phones. Thread-safe.
/// </summary>
internal sealed class StateFeed : IAsyncDisposable
{
    /// <summary>The number of unchanged ticks after which the state is resent, so that a disconnected page is detected.</summary>
    private const int TicksPerKeepAlive = 20;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(250);

    private readonly PeriodicTimer _timer;
    private readonly Task _ticking;
    private TaskCompletionSource<LessonState> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public StateFeed(Func<LessonState> compute, TimeProvider time)
    {
        _timer = new PeriodicTimer(TickInterval, time);
        _ticking = TickAsync(compute);
    }

    /// <summary>Sends a page its part of the state whenever that changes. Completes when it disconnects or the server stops.</summary>
    public async Task SendAsync(HttpContext context, Func<LessonState, string> selectJson, CancellationToken stopping)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        try
        {
            var (last, unchanged) = ("", 0);
            while (true)
            {
                var json = selectJson(await Volatile.Read(ref _next).Task.WaitAsync(end.Token));
                if (json != last || ++unchanged > TicksPerKeepAlive)
                {
                    (last, unchanged) = (json, 0);
                    await context.Response.WriteAsync($"data: {json}\n\n", end.Token);
                }
            }
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
        }
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _ticking;
    }

    private async Task TickAsync(Func<LessonState> compute)
    {
        while (await _timer.WaitForNextTickAsync())
        {
            // An exception fails the open streams instead of this loop. The server logs it, and the pages reconnect.
            var state = Task.Run(compute);
            await ((Task)state).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var next = new TaskCompletionSource<LessonState>(TaskCreationOptions.RunContinuationsAsynchronously);
            Interlocked.Exchange(ref _next, next).SetFromTask(state);
        }
    }
}
