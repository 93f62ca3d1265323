using Failover.Elections;

namespace Failover.Hosting;

/// <summary>
/// Measures how long a starting member has waited for a custom policy to fill a planned vacancy. A policy that waits for that member opens
/// no request, so only the duration of the vacancy reveals it. Not thread-safe.
/// </summary>
internal sealed class PolicyWait(TimeProvider time)
{
    private Dictionary<Vacancy, long> _openSince = [];
    private Vacancy? _oldest;

    /// <summary>The election of the oldest open vacancy, or null if none is open.</summary>
    public string? Election => _oldest?.Election;

    /// <summary>The time since the oldest open vacancy was first observed, or zero if none is open.</summary>
    public TimeSpan Elapsed => _oldest is { } oldest ? time.GetElapsedTime(_openSince[oldest]) : TimeSpan.Zero;

    /// <summary>Starts the wait for each new vacancy, and forgets those that are no longer listed.</summary>
    public void Observe(IEnumerable<ElectionState> vacantElections)
    {
        var now = time.GetTimestamp();
        _openSince = vacantElections
            .Select(election => new Vacancy(election.Name, election.Term))
            .ToDictionary(vacancy => vacancy, vacancy => _openSince.GetValueOrDefault(vacancy, now));
        _oldest = _openSince.Count > 0 ? _openSince.MinBy(open => open.Value).Key : null;
    }

    private sealed record Vacancy(string Election, long LastTerm);
}
