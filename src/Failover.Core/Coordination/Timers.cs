using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// The coordinator's election timers. Each starts when this coordinator first sees its subject, so it may fire late but never early. Timers
/// use the local clock, and a new coordinator restarts them, except that it credits counted promotions with their age.
/// </summary>
internal sealed class Timers(TermContext context)
{
    /// <summary>The running and elapsed timers. An election without timers has no entry.</summary>
    private readonly Dictionary<string, Dictionary<TimerKey, Timer>> _byElection = new(StringComparer.Ordinal);

    /// <summary>When the next running timer elapses, or null if none is running.</summary>
    public TimeSpan? NextDue
    {
        get
        {
            TimeSpan? next = null;
            foreach (var timers in _byElection.Values)
            {
                foreach (var timer in timers.Values)
                {
                    if (timer.End > context.Now && (next is null || timer.End < next))
                    {
                        next = timer.End;
                    }
                }
            }

            return next;
        }
    }

    /// <summary>Whether the election has any timer, running or elapsed.</summary>
    public bool HasAny(string election) => _byElection.ContainsKey(election);

    /// <summary>Starts a timer, of which a part may have elapsed. An existing timer keeps its start and takes the new duration.</summary>
    public void Start(TimerKey key, TimeSpan duration, TimeSpan elapsed = default)
    {
        if (!_byElection.TryGetValue(key.Election, out var timers))
        {
            _byElection[key.Election] = timers = [];
        }

        var since = timers.TryGetValue(key, out var known) ? known.Since : context.Now - elapsed;
        timers[key] = new Timer(since, since + duration);
    }

    /// <summary>The duration of a timer, or zero if it does not exist.</summary>
    public TimeSpan DurationOf(TimerKey key) =>
        _byElection.TryGetValue(key.Election, out var timers) && timers.TryGetValue(key, out var timer) ? timer.End - timer.Since : default;

    /// <summary>The time until a timer elapses, which is zero afterwards, or null if it does not exist.</summary>
    public TimeSpan? RemainingOf(TimerKey key)
    {
        if (!_byElection.TryGetValue(key.Election, out var timers) || !timers.TryGetValue(key, out var timer))
        {
            return null;
        }

        return timer.End > context.Now ? timer.End - context.Now : TimeSpan.Zero;
    }

    /// <summary>Whether the timer exists and has not elapsed.</summary>
    public bool IsRunning(TimerKey key) =>
        _byElection.TryGetValue(key.Election, out var timers) && timers.TryGetValue(key, out var timer) && context.Now < timer.End;

    /// <summary>Whether the timer exists and has elapsed.</summary>
    public bool HasElapsed(TimerKey key) =>
        _byElection.TryGetValue(key.Election, out var timers) && timers.TryGetValue(key, out var timer) && context.Now >= timer.End;

    /// <summary>Removes the election's timers whose subjects no longer exist.</summary>
    public void Forget(ElectionState election)
    {
        if (!_byElection.TryGetValue(election.Name, out var timers))
        {
            return;
        }

        foreach (var key in timers.Keys.Where(key => !key.IsAbout(election)).ToArray())
        {
            timers.Remove(key);
        }

        if (timers.Count == 0)
        {
            _byElection.Remove(election.Name);
        }
    }

    /// <summary>Removes the timers of a removed election.</summary>
    public void Forget(string election) => _byElection.Remove(election);

    private readonly record struct Timer(TimeSpan Since, TimeSpan End);
}
