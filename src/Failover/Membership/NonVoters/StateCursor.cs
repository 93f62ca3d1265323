using Failover.Elections;
using Failover.Following;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>
/// The position of a non-voting member in its history. It only moves forward: to a later entry, to a later recovery, or to an unrelated
/// cluster that the settings point at after its own has disappeared. Thread-safe.
/// </summary>
internal sealed class StateCursor(HistoryGuard history, ClusterState? state, TimeSpan unreachableTimeout, TimeProvider timeProvider)
{
    private readonly Lock _lock = new();
    private string? _origin = state?.Origin;
    private long _index = state?.Index ?? 0;
    private long? _missingSince;

    /// <summary>Whether this member has no state yet, and so cannot recognize an outdated one.</summary>
    public bool IsAtStart
    {
        get
        {
            lock (_lock)
            {
                return _index == 0;
            }
        }
    }

    /// <summary>Returns a request for whatever follows this position.</summary>
    public StateQuery CreateQuery(TimeSpan maxWait)
    {
        lock (_lock)
        {
            return new StateQuery(_origin, _index, (int)maxWait.TotalMilliseconds);
        }
    }

    /// <summary>Returns whether a response may be applied; false if its sender is behind this member and may still catch up.</summary>
    /// <exception cref="IOException">The sender belongs to a history that this member must not follow.</exception>
    public bool Accepts(StateUpdate update, string member, bool isFreshJoinAddress)
    {
        lock (_lock)
        {
            if (ClusterHistory.Of(update.Origin) is not { } theirs)
            {
                return _origin is null;
            }

            if (history.IsSuperseded(theirs))
            {
                throw Reject(member, HistoryVerdict.Older);
            }

            if (ClusterHistory.Of(_origin) is not { } own || theirs.IsRelatedTo(own))
            {
                _missingSince = null;
                return update.Origin != _origin || update.Index >= _index;
            }

            return isFreshJoinAddress && _missingSince is { } since && timeProvider.GetElapsedTime(since) >= unreachableTimeout
                ? true
                : throw Reject(member, HistoryVerdict.Unrelated);
        }
    }

    /// <summary>Moves to the end of an accepted response, and returns whether that is in another history.</summary>
    public bool Advance(StateUpdate update)
    {
        lock (_lock)
        {
            if (update.IsEmpty)
            {
                return false;
            }

            var isOtherHistory = _origin is not null && _origin != update.Origin;
            (_origin, _index, _missingSince) = (update.Origin, update.Index, null);
            return isOtherHistory;
        }
    }

    /// <summary>Records that every known address was tried, and none had a member to follow.</summary>
    public void OnSearchFailed()
    {
        lock (_lock)
        {
            _missingSince ??= timeProvider.GetTimestamp();
        }
    }

    private static IOException Reject(string member, HistoryVerdict verdict)
    {
        var reason = HistoryRules.Reject(verdict);
        return new IOException($"Member '{member}' is not followed, because {reason.Message}.", reason);
    }
}
