using Failover.IntegrationTests.Randomized;
using Failover.Leaderships;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Checks that a term that reports in time never misses its deadline. Thread-safe.</summary>
internal sealed class ProgressChecker(Journal journal)
{
    /// <summary>The coverage mark of a term that ended because its work hung.</summary>
    public const string MissedDeadline = "MissedDeadline";

    private readonly Lock _lock = new();
    private readonly Dictionary<Leadership, TermProgress> _terms = [];

    /// <summary>Returns the term's reports, or null if its election has no progress timeout that a scenario can reach.</summary>
    public TermProgress? Track(Leadership leadership)
    {
        if (leadership is not HeldLeadership held || held.Progress?.Timeout != TermProgress.Timeout)
        {
            return null;
        }

        lock (_lock)
        {
            if (!_terms.TryGetValue(held, out var progress))
            {
                _terms[held] = progress = new TermProgress(held);
                _ = CheckEndAsync(held, progress);
            }

            return progress;
        }
    }

    private async Task CheckEndAsync(HeldLeadership leadership, TermProgress progress)
    {
        await leadership.StopRequested;
        var wasLate = progress.WasLate();
        await leadership.Ended;
        if (!leadership.EndReason!.Contains("reported no progress", StringComparison.Ordinal))
        {
            return;
        }

        if (!wasLate)
        {
            journal.Report("a term that reports in time misses no deadline", $"term {leadership.Term} of {leadership.Election} missed it");
        }
        else if (progress.IsHung)
        {
            journal.Marks.Enqueue(MissedDeadline);
        }
    }
}
