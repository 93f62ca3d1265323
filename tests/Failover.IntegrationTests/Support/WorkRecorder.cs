using System.Collections.Concurrent;
using System.Diagnostics;

namespace Failover.IntegrationTests;

/// <summary>A leader service that records when it acted, on one clock for all members of the process.</summary>
public sealed class WorkRecorder(WorkIntervals work) : LeaderService
{
    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(2));
        while (leadership.IsHeld)
        {
            work.Note(leadership);
            if (lost.IsCancellationRequested)
            {
                return;
            }

            await timer.WaitForNextTickAsync(CancellationToken.None);
        }
    }
}

/// <summary>The intervals in which each leader acted. Shared by all members of a test.</summary>
public sealed class WorkIntervals
{
    private readonly ConcurrentQueue<(long Term, long At)> _work = new();

    /// <summary>Whether any leader has acted yet.</summary>
    public bool HaveBegun => !_work.IsEmpty;

    /// <summary>Whether the leader of a term has acted yet.</summary>
    public bool HaveBegunIn(long term) => _work.Any(act => act.Term == term);

    /// <summary>
    /// Records that a leadership was held. The timestamp is taken before the check, so the leadership was held at that time.
    /// </summary>
    public void Note(Leadership leadership)
    {
        var at = Stopwatch.GetTimestamp();
        if (leadership.IsHeld)
        {
            _work.Enqueue((leadership.Term, at));
        }
    }

    /// <summary>The longest time from the last work of one term to the first of the next.</summary>
    public TimeSpan MaxGap
    {
        get
        {
            var terms = _work.GroupBy(act => act.Term).OrderBy(term => term.Key).ToArray();
            return terms.Zip(terms.Skip(1))
                .Select(pair => Stopwatch.GetElapsedTime(pair.First.Max(act => act.At), pair.Second.Min(act => act.At)))
                .DefaultIfEmpty()
                .Max();
        }
    }

    /// <summary>Waits until the leader of a later term has acted. A member leads before its service starts.</summary>
    public Task WaitForWorkAfterAsync(long term) =>
        Eventually.TrueAsync(() => _work.Any(act => act.Term > term), () => $"no leader has acted after term {term}");

    /// <summary>Asserts that the leadership changed, and that all work of each term precedes all work of the next.</summary>
    public void AssertOneLeader()
    {
        var terms = _work.GroupBy(act => act.Term).OrderBy(term => term.Key).ToArray();
        Assert.True(terms.Length >= 2, $"Work was recorded in {terms.Length} terms, so there was no change of leader to check.");
        foreach (var (earlier, later) in terms.Zip(terms.Skip(1)))
        {
            Assert.True(
                earlier.Max(act => act.At) < later.Min(act => act.At),
                $"Term {earlier.Key} was acted in after term {later.Key} had begun.");
        }
    }
}
