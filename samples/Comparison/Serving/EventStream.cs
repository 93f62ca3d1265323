using System.Text.Json;

namespace Comparison.Serving;

/// <summary>Sends a page its state as server-sent events, whenever the state has changed.</summary>
internal static class EventStream
{
    /// <summary>The number of unchanged polls after which the state is resent, so that a disconnected page is detected.</summary>
    private const int PollsPerKeepAlive = 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Completes when the page disconnects or the server stops.</summary>
    public static async Task SendAsync(HttpContext context, Func<object> getState, CancellationToken stopping)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        using var timer = new PeriodicTimer(PollInterval);
        try
        {
            var (last, unchanged) = ("", 0);
            do
            {
                var state = JsonSerializer.Serialize(getState(), JsonSerializerOptions.Web);
                if (state != last || ++unchanged > PollsPerKeepAlive)
                {
                    (last, unchanged) = (state, 0);
                    await context.Response.WriteAsync($"data: {state}\n\n", end.Token);
                    await context.Response.Body.FlushAsync(end.Token);
                }
            }
            while (await timer.WaitForNextTickAsync(end.Token));
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
        }
    }
}
