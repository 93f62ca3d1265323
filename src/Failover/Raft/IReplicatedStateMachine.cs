using System.Buffers;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>The target of the log's entries. Called by one thread at a time, in log order. Must not block for long or throw.</summary>
internal interface IReplicatedStateMachine
{
    /// <summary>Whether the log has ended: later entries are ignored, so the state no longer matches their position.</summary>
    bool IsOver => false;

    /// <summary>Applies the next committed entry. Its memory is never reused, so it may be retained.</summary>
    void Apply(LogPosition position, ReadOnlyMemory<byte> entry);

    /// <summary>Returns the whole state after the last applied entry. May be called while no entry is being applied.</summary>
    ReadOnlyMemory<byte> CreateSnapshot();

    /// <summary>Like <see cref="CreateSnapshot"/>, but the state may be encoded later, while further entries are applied.</summary>
    Func<ReadOnlySequence<byte>> CaptureSnapshot()
    {
        var snapshot = CreateSnapshot();
        return () => new ReadOnlySequence<byte>(snapshot);
    }

    /// <summary>
    /// Replaces the state, at startup or with a coordinator's snapshot. Throws <see cref="InvalidDataException"/> if the snapshot is
    /// unreadable. Its memory is never reused, so it may be retained.
    /// </summary>
    void Restore(LogPosition position, ReadOnlyMemory<byte> snapshot);

    /// <summary>Replaces the state with a snapshot that was received in pieces.</summary>
    void Restore(LogPosition position, ReadOnlySequence<byte> snapshot) => Restore(position, snapshot.ToArray());
}
