namespace Failover.Cli.Http;

/// <summary>
/// A hedged request: the next member is tried when the previous one fails or takes more than a second. Earlier attempts keep running, and
/// the first final response wins. Use it only for reads.
/// </summary>
internal sealed class HedgedRead(
    IReadOnlyList<ServerAddress> servers,
    Func<ServerAddress, CancellationToken, Task<Attempt>> send,
    TimeProvider clock)
{
    /// <summary>The hedging delay: longer than a normal response takes, but short enough for an interactive user.</summary>
    public static readonly TimeSpan HedgingDelay = TimeSpan.FromSeconds(1);

    /// <summary>Returns the successful attempt, or null if all failed.</summary>
    public async Task<Attempt?> RunAsync(Attempts attempts, CancellationToken cancellationToken)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<Task<Attempt>> running = [];
        try
        {
            for (var next = 0; next < servers.Count || running.Count > 0;)
            {
                if (next < servers.Count)
                {
                    running.Add(send(servers[next++], ending.Token));
                }

                var any = Task.WhenAny(running);
                if (next < servers.Count)
                {
                    await Task.WhenAny(any, Task.Delay(HedgingDelay, clock, ending.Token));
                    if (!any.IsCompleted)
                    {
                        continue;
                    }
                }

                var ended = await any;
                running.Remove(ended);
                var attempt = await ended;
                if (attempt.Response is not null)
                {
                    return attempt;
                }

                attempts.Failed(attempt);
            }

            return null;
        }
        finally
        {
            await ending.CancelAsync();
            await ((Task)Task.WhenAll(running)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
