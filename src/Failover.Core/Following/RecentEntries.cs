using Failover.Elections;
using Failover.Serialization;

namespace Failover.Following;

/// <summary>
/// A voter's state and the latest entries that produced it, served to non-voting members. It holds only committed data, so all followers
/// reach the same state regardless of which voter they query. Thread-safe. A follower that is behind the retained entries gets a snapshot.
/// </summary>
internal sealed class RecentEntries(int maxBytes = 1024 * 1024)
{
    /// <summary>
    /// The buffer grows by its base size for this many elections. A deployment writes entries for every election, and a follower that
    /// misses them while it loads a snapshot would need another snapshot.
    /// </summary>
    private const int ElectionsPerBaseSize = 500;

    /// <summary>The buffer grows only for large entries, because every query scans it.</summary>
    private const int MaxEntriesWhenGrown = 4_096;

    private readonly Lock _lock = new();
    private readonly Queue<CommittedEntry> _entries = new();
    private ClusterState _state = ClusterState.Initial;
    private long _before;
    private long _raftTerm;
    private long _bytes;

    /// <summary>Records an applied entry and the resulting state.</summary>
    public void Applied(CommittedEntry entry, ClusterState state)
    {
        lock (_lock)
        {
            _entries.Enqueue(entry);
            _bytes += entry.Entry.Length;
            var grownBytes = (long)maxBytes * (state.Elections.Count / ElectionsPerBaseSize);
            while (_bytes > maxBytes && (_bytes > grownBytes || _entries.Count > MaxEntriesWhenGrown))
            {
                var oldest = _entries.Dequeue();
                _before = oldest.Index;
                _bytes -= oldest.Entry.Length;
            }

            (_state, _raftTerm) = (state, entry.RaftTerm);
        }
    }

    /// <summary>Records that a snapshot has replaced the state.</summary>
    public void Restored(ClusterState state, long raftTerm)
    {
        lock (_lock)
        {
            _entries.Clear();
            (_state, _before, _bytes, _raftTerm) = (state, state.Index, 0, raftTerm);
        }
    }

    /// <summary>
    /// Returns the entries or snapshot that bring a follower up to date. The result is empty if this member is not ahead, because a
    /// follower that moved backward could see an ended leadership as current.
    /// </summary>
    public StateUpdate FindUpdate(StateQuery query)
    {
        lock (_lock)
        {
            var state = _state;
            var isSame = query.Origin == state.Origin;
            if (state.Origin is null || (isSame ? query.Index >= state.Index : IsLaterHistory(query.Origin, state.Origin)))
            {
                return new StateUpdate { Origin = state.Origin, Index = state.Index };
            }

            if (isSame && query.Index >= _before)
            {
                return EntriesAfter(query.Index);
            }

            return new StateUpdate { Origin = state.Origin, Index = state.Index, RaftTerm = _raftTerm, Snapshot = new EncodedState(state) };
        }
    }

    /// <summary>A response ends once it exceeds the base size, because entries are not streamed.</summary>
    private StateUpdate EntriesAfter(long index)
    {
        List<CommittedEntry> missing = [];
        var bytes = 0;
        foreach (var entry in _entries.Where(entry => entry.Index > index))
        {
            if (bytes > maxBytes)
            {
                return new StateUpdate { Origin = _state.Origin, Index = missing[^1].Index, Entries = [.. missing] };
            }

            missing.Add(entry);
            bytes += entry.Entry.Length;
        }

        return new StateUpdate { Origin = _state.Origin, Index = _state.Index, Entries = [.. missing] };
    }

    /// <summary>A follower must not be offered a snapshot from a history that a recovery has replaced.</summary>
    private static bool IsLaterHistory(string? origin, string other) =>
        (ClusterHistory.Of(origin), ClusterHistory.Of(other)) is ({ } history, { } replaced) && history.Supersedes(replaced);
}
