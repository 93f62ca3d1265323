using Failover.Raft;
using Failover.Serialization;

namespace Failover.Simulation.Model;

/// <summary>
/// Models one voter's log and snapshot, which are durable as soon as they are written. Committed entries are applied in order, sometimes
/// late.
/// </summary>
internal sealed class RaftStore(RaftGroup group, RaftNode node)
{
    private const long EntriesPerSnapshot = 12;
    private readonly List<RaftEntry> _entries = [];
    private bool _isApplyPending;

    public long LastIndex => _entries.Count;

    public long LastTerm => TermAt(LastIndex);

    public long CommitIndex { get; private set; }

    public long AppliedIndex { get; private set; }

    public (long Index, byte[] State)? Snapshot { get; private set; }

    public long TermAt(long index) => index == 0 ? 0 : _entries[(int)index - 1].Term;

    public bool Contains(long index, long term) => index <= LastIndex && TermAt(index) == term;

    /// <summary>Returns the entries after one index, up to another.</summary>
    public IEnumerable<RaftEntry> Between(long preceding, long last) => _entries.Skip((int)preceding).Take((int)(last - preceding));

    public void Add(RaftEntry entry) => _entries.Add(entry);

    public void Initialize(IEnumerable<RaftEntry> entries, byte[] state)
    {
        _entries.AddRange(entries);
        Snapshot = (LastIndex, state);
    }

    /// <summary>Restores the snapshot when a process starts.</summary>
    public void Open()
    {
        (CommitIndex, AppliedIndex, _isApplyPending) = (0, 0, false);
        if (Snapshot is { } snapshot)
        {
            Restore(snapshot.Index, snapshot.State);
        }
    }

    /// <summary>Returns everything that is on the disk, whether it was committed or not.</summary>
    public (ClusterState State, IReadOnlyList<RaftEntry> Log) Read()
    {
        var (index, state) = Snapshot is { } last ? ((int)last.Index, CoreCodec.DecodeState(last.State)) : (0, ClusterState.Initial);
        for (; index < _entries.Count; index++)
        {
            if (_entries[index].Payload is { } payload)
            {
                state = StateMachine.Apply(state, index + 1, _entries[index].Term, CoreCodec.DecodeEntry(payload)).State;
            }
        }

        return (state, _entries);
    }

    /// <summary>Stores a leader's entries and drops conflicting ones. Returns false if the preceding entry does not match.</summary>
    public bool TryAppend(RaftRequest.Append append)
    {
        if (!Contains(append.PrecedingIndex, append.PrecedingTerm))
        {
            return false;
        }

        Store(append.PrecedingIndex, append.Entries.Select(RaftEntry.Of));
        return true;
    }

    /// <summary>Installs a leader's snapshot. The model also copies the entries that it covers.</summary>
    public void Install(IReadOnlyList<RaftEntry> entries, byte[] state)
    {
        if (entries.Count > CommitIndex)
        {
            group.Coverage.Mark("snapshot from the Raft leader");
            Store(0, entries);
            Restore(entries.Count, state);
        }
    }

    public void Commit(long index)
    {
        if (index <= CommitIndex)
        {
            return;
        }

        group.Invariants.OnCommits(node, index);
        CommitIndex = index;
        if (!_isApplyPending && node.Process is { } process)
        {
            _isApplyPending = true;
            node.After(group.Random.Between(10, 400) + process.ApplyLag, ApplyCommitted);
        }
    }

    private void Store(long index, IEnumerable<RaftEntry> entries)
    {
        foreach (var entry in entries)
        {
            if (Contains(++index, entry.Term))
            {
                continue;
            }

            if (index <= LastIndex)
            {
                group.Invariants.OnTruncates(node, index);
                group.Coverage.Mark("uncommitted entries lost", Between(index - 1, LastIndex).Count(lost => lost.Payload is not null));
                _entries.RemoveRange((int)index - 1, (int)(LastIndex - index + 1));
            }

            _entries.Add(entry);
        }
    }

    private void ApplyCommitted()
    {
        _isApplyPending = false;
        while (AppliedIndex < CommitIndex && node.Process is { } process)
        {
            var entry = _entries[(int)AppliedIndex++];
            group.OnApplied(AppliedIndex, entry);
            if (entry.Payload is not null)
            {
                process.Apply(AppliedIndex, entry.Term, entry.Payload);
                if (Snapshot is null || AppliedIndex - Snapshot.Value.Index >= EntriesPerSnapshot)
                {
                    Snapshot = (AppliedIndex, process.CreateSnapshot());
                }

                if (process.HasEnded)
                {
                    group.EndsWith(AppliedIndex);
                }
            }

            node.OnApplied(AppliedIndex, entry);
        }
    }

    private void Restore(long index, byte[] state)
    {
        group.Coverage.Mark("state restored from a snapshot");
        Snapshot = (index, state);
        CommitIndex = AppliedIndex = index;
        node.Process?.Restore(state);
    }
}
