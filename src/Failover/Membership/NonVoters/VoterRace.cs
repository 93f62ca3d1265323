namespace Failover.Membership;

/// <summary>
/// Runs overlapping connection attempts, as in RFC 8305: the next one starts when an earlier one ends or after a short delay. A healthy
/// cluster sees one handshake, and a dead address costs the delay rather than a timeout.
/// </summary>
internal sealed class VoterRace(TimeSpan headStart, Func<VoterConnection, VoterRating> rate, TimeProvider timeProvider)
{
    /// <summary>
    /// Returns the first connection that is ready, otherwise the best one once all attempts have ended. Closes the others.
    /// </summary>
    /// <param name="attempts">In order of preference. An attempt that fails or is cancelled returns null.</param>
    /// <param name="cancellationToken">Cancels the attempts.</param>
    public async Task<VoterConnection?> RunAsync(
        IEnumerable<Func<CancellationToken, Task<VoterConnection?>>> attempts, CancellationToken cancellationToken)
    {
        var decided = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var waiting = new Queue<Func<CancellationToken, Task<VoterConnection?>>>(attempts);
        List<Task<VoterConnection?>> started = [];
        List<Task> running = [];
        VoterConnection? best = null;
        VoterConnection? winner = null;
        try
        {
            while (waiting.Count + running.Count > 0 && (best is null || rate(best) != VoterRating.Ready))
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (waiting.TryDequeue(out var attempt))
                {
                    started.Add(attempt(decided.Token));
                    running.Add(started[^1]);
                }

                var ended = await Task.WhenAny(
                    waiting.Count > 0 ? [.. running, Task.Delay(headStart, timeProvider, decided.Token)] : running).ConfigureAwait(false);
                if (running.Remove(ended)
                    && await ((Task<VoterConnection?>)ended).ConfigureAwait(false) is { } connection
                    && (best is null || rate(connection) > rate(best)))
                {
                    best = connection;
                }
            }

            winner = best;
            return winner;
        }
        finally
        {
            // Not awaited: closing a connection to a hung peer must not delay the winner.
            _ = CloseOthersAsync(started, winner, decided);
        }
    }

    private static async Task CloseOthersAsync(
        List<Task<VoterConnection?>> attempts, VoterConnection? winner, CancellationTokenSource decided)
    {
        using (decided)
        {
            await decided.CancelAsync().ConfigureAwait(false);
            await foreach (var attempt in Task.WhenEach(attempts).ConfigureAwait(false))
            {
                if (attempt.Exception is null && !attempt.IsCanceled
                    && await attempt.ConfigureAwait(false) is { } connection && connection != winner)
                {
                    await connection.DisposeAsync().ConfigureAwait(false);
                }
            }
        }
    }
}
