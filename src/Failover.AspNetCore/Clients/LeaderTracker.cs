namespace Failover.AspNetCore.Clients;

/// <summary>Holds the current <see cref="LeaderView"/> of one election, and ends the previous one. Thread-safe.</summary>
/// <param name="read">Returns the election's current state.</param>
/// <param name="graceOf">Returns how long a leader that was replaced for the given cause may still take to respond.</param>
/// <param name="time">The clock for the grace period.</param>
internal sealed class LeaderTracker(Func<ElectionSnapshot> read, Func<LeaderInfo, VacancyCause, TimeSpan> graceOf, TimeProvider time)
{
    private readonly Lock _gate = new();
    private LeaderView? _view;
    private volatile bool _hasStopped;

    /// <summary>Whether the member has left its cluster, so that the view no longer changes.</summary>
    public bool HasStopped => _hasStopped;

    /// <summary>Reads the election again, and returns the current view.</summary>
    public LeaderView Refresh()
    {
        lock (_gate)
        {
            var (previous, current) = (_view, read());
            if (previous?.Term == current.Term && previous.Leader?.Member == current.Leader?.Member)
            {
                return previous;
            }

            _view = new LeaderView(current.Term, current.Leader, new CancellationTokenSource(Timeout.InfiniteTimeSpan, time));
            previous?.Superseded.SetResult();
            if (previous?.Leader is { } replaced)
            {
                var grace = graceOf(replaced, current.Cause);
                if (grace > TimeSpan.Zero)
                {
                    previous.Replaced.CancelAfter(grace);
                }
                else
                {
                    // Asynchronously, because the callers' continuations must not run under the lock.
                    _ = previous.Replaced.CancelAsync();
                }
            }

            return _view;
        }
    }

    /// <summary>Refreshes the view after every change of an election, until the member stops.</summary>
    public async Task WatchAsync(ILeaderElection election, CancellationToken cancellationToken)
    {
        while (!_hasStopped)
        {
            try
            {
                await foreach (var _ in election.WatchAsync(cancellationToken).ConfigureAwait(false))
                {
                    Refresh();
                }

                _hasStopped = true;
            }
            catch (InvalidOperationException)
            {
                // The stream fell too far behind. A new one begins with the current state.
            }
        }
    }
}
