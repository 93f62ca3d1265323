namespace Failover.Coordination.Vacancies;

/// <summary>
/// Divides the calls of custom policies into batches. Thousands of calls at once would delay the renewals that share the coordinator's
/// thread and the evaluator's channel, until leases expire.
/// </summary>
internal sealed class PolicyBatches(TermContext context, ElectionScan scan)
{
    private const int Size = 100;

    /// <summary>How long the next batch waits for missing verdicts, so that a slow policy does not hold up other elections.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(100);

    /// <summary>The elections that did not fit into a batch.</summary>
    private readonly HashSet<string> _deferred = [];

    private int _count;
    private TimeSpan _end;

    private int Room => context.Now >= _end ? Size : Size - _count;

    /// <summary>Adds a call to the current batch. If that is full, the election is visited again when there is room.</summary>
    public bool TryAdd(string election)
    {
        if (Room == 0)
        {
            _deferred.Add(election);
            return false;
        }

        if (context.Now >= _end)
        {
            _count = 0;
            _end = context.Now + MaxDuration;
        }

        _count++;
        _deferred.Remove(election);
        return true;
    }

    /// <summary>Schedules a visit for as many deferred elections as fit into the batch.</summary>
    public void ResumeDeferred(bool hasPendingCalls)
    {
        if (!hasPendingCalls)
        {
            _end = context.Now;
        }

        if (_deferred.Count == 0)
        {
            return;
        }

        context.Wake(Room > 0 ? context.Now : _end);
        foreach (var election in _deferred.Take(Room).ToArray())
        {
            _deferred.Remove(election);
            scan.Invalidate(election);
        }
    }
}
