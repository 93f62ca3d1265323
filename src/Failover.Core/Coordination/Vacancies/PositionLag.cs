using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>
/// The positions of other candidates that a request's proposed candidate has yet to reach. Replicas of one stream overtake each other with
/// every report, so only a position that stays out of reach shows that the proposed candidate is behind.
/// </summary>
internal sealed class PositionLag(long request, SessionId proposed)
{
    /// <summary>Ordered both by position and by deadline.</summary>
    private readonly List<Target> _targets = [];

    public bool IsAbout(PromotionRequest other) => other.Number == request && other.Candidate == proposed;

    /// <summary>Records that the best other position exceeds the proposed candidate's. Returns the earliest unmet deadline.</summary>
    public TimeSpan Record(long own, long best, TimeSpan now, TimeSpan tolerance)
    {
        // A target above the best position came from a candidate that is no longer eligible.
        _targets.RemoveAll(target => target.Position <= own || target.Position > best);

        // Nothing is added once a deadline has passed, which bounds the list.
        if (_targets.Count == 0 || (best > _targets[^1].Position && now < _targets[0].Deadline))
        {
            _targets.Add(new Target(best, now + tolerance));
        }

        return _targets[0].Deadline;
    }

    private readonly record struct Target(long Position, TimeSpan Deadline);
}
