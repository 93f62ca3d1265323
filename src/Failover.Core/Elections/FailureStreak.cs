namespace Failover.Elections;

/// <summary>Counts the consecutive failures of an election, as its ended terms are added in order.</summary>
/// <param name="limit">A term that runs this long before its service fails starts a new count.</param>
internal sealed class FailureStreak(TimeSpan limit)
{
    /// <summary>Failures closer together than this can all be caused by one brief outage, such as a database restart.</summary>
    private static readonly TimeSpan BriefOutage = TimeSpan.FromSeconds(20);

    private int _count;
    private EndedTerm _previous;
    private EndedTerm _last;

    public bool IsRepeated => _count >= FailureHistory.FailuresPerIncident;

    /// <summary>The failure from which <see cref="IsBrief"/> measures: the first one, or else the latest that ended a long term.</summary>
    public EndedTerm Onset { get; private set; }

    /// <summary>Whether one brief outage explains the latest failures. The absolute value tolerates a clock that was set back.</summary>
    public bool IsBrief => _last.IsShort && (_last.EndedAt - Onset.EndedAt).Duration() < BriefOutage;

    public TimeSpan TimeToLast => FailureHistory.TimeToLast(limit, _previous, _last);

    public void Add(EndedTerm term)
    {
        if (IsBrokenBy(term))
        {
            _count = 0;
        }

        if (!term.IsFailure)
        {
            return;
        }

        _count++;
        _previous = _last;
        _last = term;
        if (_count == 1 || !term.IsShort)
        {
            Onset = term;
        }
    }

    private bool IsBrokenBy(EndedTerm term)
    {
        if (term.IsShort)
        {
            // A term that has lasted shows that the work has recovered, even if a crash ends it.
            return !term.IsServiceFailure && IsRepeated && term.Duration >= TimeToLast;
        }

        // A job on a timer fails after about the same time in every term, unlike a service with stray exceptions.
        var difference = (term.Duration - _last.Duration).Duration();
        var repeatsLastFailure = term.IsServiceFailure && term.Duration < limit && difference <= term.Duration / 10;
        return !repeatsLastFailure;
    }
}
