using Failover.Elections;
using Failover.Serialization;

namespace Failover.Following;

/// <summary>
/// The state of a member that votes, and the last entries that led to it, for members without a vote that follow. Only what is committed is
/// here, so that all who follow come to the same state, whomever they ask. Safe to use from any thread.
/// </summary>
/// <param name="mostBytes">How much to keep; who has missed more gets the whole state.</param>
internal sealed class RecentEntries(int mostBytes = 1024 * 1024)
{
    private readonly Lock _lock = new();
    private readonly Queue<CommittedEntry> _entries = new();
    private ClusterState _state = ClusterState.Initial;
    private ReadOnlyMemory<byte>? _snapshot;
    private long _before;
    private long _raftTerm;
    private long _bytes;

    /// <summary>An entry was applied.</summary>
    public void Applied(CommittedEntry entry, ClusterState state)
    {
        lock (_lock)
        {
            _entries.Enqueue(entry);
            _bytes += entry.Entry.Length;
            while (_bytes > mostBytes)
            {
                var oldest = _entries.Dequeue();
                _before = oldest.Index;
                _bytes -= oldest.Entry.Length;
            }

            (_state, _snapshot, _raftTerm) = (state, null, entry.RaftTerm);
        }
    }

    /// <summary>A snapshot has replaced the state.</summary>
    public void Restored(ClusterState state, long raftTerm)
    {
        lock (_lock)
        {
            _entries.Clear();
            (_state, _snapshot, _before, _bytes, _raftTerm) = (state, null, state.Index, 0, raftTerm);
        }
    }

    /// <summary>
    /// What leads from the state that somebody has to the present one. Nothing where this member has not got so far itself: nobody who
    /// follows ever goes back, or it would believe again in a leadership that has ended.
    /// </summary>
    public StateNews FindNews(StateQuery query)
    {
        ClusterState state;
        long raftTerm;
        lock (_lock)
        {
            (state, raftTerm) = (_state, _raftTerm);
            var isSame = query.Origin == state.Origin;
            if (state.Origin is null || (isSame ? query.Index >= state.Index : IsLaterHistory(query.Origin, state.Origin)))
            {
                return new StateNews { Origin = state.Origin, Index = state.Index };
            }

            if (isSame && query.Index >= _before)
            {
                return new StateNews { Origin = state.Origin, Index = state.Index, Entries = [.. _entries.Where(entry => entry.Index > query.Index)] };
            }

            if (_snapshot is { } known)
            {
                return new StateNews { Origin = state.Origin, Index = state.Index, RaftTerm = raftTerm, Snapshot = known };
            }
        }

        // Not under the lock: the log would wait for it.
        var snapshot = CoreCodec.Encode(state);
        lock (_lock)
        {
            _snapshot = ReferenceEquals(_state, state) ? snapshot : _snapshot;
        }

        return new StateNews { Origin = state.Origin, Index = state.Index, RaftTerm = raftTerm, Snapshot = snapshot };
    }

    /// <summary>A follower of f416d8c takes any snapshot, so it must not be offered one of a history that a recovery has replaced.</summary>
    private static bool IsLaterHistory(string? origin, string other) =>
        (ClusterHistory.Of(origin), ClusterHistory.Of(other)) is ({ } history, { } replaced) && history.Supersedes(replaced);
}
