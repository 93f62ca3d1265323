using Failover.Elections;

namespace Failover.Coordination.Vacancies;

/// <summary>
/// Divides the calls of custom policies into batches. Thousands of calls at once would delay the renewals that share the coordinator's
/// thread and the evaluator's channel, until leases expire.
/// </summary>
/// <remarks>
/// Deferred calls start oldest first. Each promotion makes other verdicts obsolete, so the elections with the first names would otherwise
/// fill every batch.
/// </remarks>
internal sealed class PolicyBatches(TermContext context)
{
    private const int Size = 100;

    /// <summary>How long the next batch waits for missing verdicts, so that a slow policy does not hold up other elections.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(100);

    /// <summary>The term of each election that did not fit into a batch.</summary>
    private readonly Dictionary<string, long> _deferred = [];

    /// <summary>The keys of <see cref="_deferred"/>, oldest first.</summary>
    private readonly Queue<string> _order = [];

    private int _count;
    private TimeSpan _end;

    private bool HasRoom => context.Now >= _end || _count < Size;

    /// <summary>Adds a call to the current batch, or defers it if the batch is full or older calls are waiting.</summary>
    public bool TryAdd(ElectionState election)
    {
        if (HasRoom && _order.Count == 0)
        {
            CountCall();
            return true;
        }

        if (!_deferred.ContainsKey(election.Name))
        {
            _order.Enqueue(election.Name);
        }

        _deferred[election.Name] = election.Term;
        return false;
    }

    /// <summary>Fills the batch with deferred calls, and schedules the next one.</summary>
    /// <param name="hasPendingCalls">Whether any verdict is missing. If none is, a new batch begins.</param>
    /// <param name="tryStart">Starts the call for an election and a term, or returns false if it is no longer needed.</param>
    public void StartDeferred(bool hasPendingCalls, Func<string, long, bool> tryStart)
    {
        if (!hasPendingCalls)
        {
            _end = context.Now;
        }

        while (HasRoom && _order.TryDequeue(out var election))
        {
            _deferred.Remove(election, out var term);
            if (tryStart(election, term))
            {
                CountCall();
            }
        }

        if (_order.Count > 0)
        {
            context.Wake(_end);
        }
    }

    private void CountCall()
    {
        if (context.Now >= _end)
        {
            _count = 0;
            _end = context.Now + MaxDuration;
        }

        _count++;
    }
}
