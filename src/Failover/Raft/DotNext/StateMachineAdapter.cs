using System.Buffers;
using DotNext.IO;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using Failover.Diagnostics;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>Applies DotNext's log to our state machine, and creates, stores and installs its snapshots.</summary>
/// <remarks>
/// DotNext calls <see cref="ApplyAsync"/> for one entry at a time, and never while it installs a snapshot. An exception would make
/// DotNext's log permanently unusable, so a failure is reported once instead, and nothing is applied after it.
/// </remarks>
internal sealed class StateMachineAdapter(
    IReplicatedStateMachine machine,
    SnapshotStore store,
    int entriesPerSnapshot,
    long bytesPerSnapshot,
    Action<Exception> fail) : IStateMachine
{
    private readonly TaskCompletionSource _verified = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Held while the state machine is called, because a snapshot may be replaced while entries are applied.</summary>
    private readonly Lock _lock = new();

    private volatile StoredSnapshot? _snapshot;
    private Task _saving = Task.CompletedTask;
    private long _snapshotRequestedAt;
    private long _bytesSinceSnapshot;
    private long _snapshotBytes;
    private LogPosition _applied;
    private bool _hasFailed;
    private bool _isClosed;

    /// <inheritdoc />
    public ISnapshot? Snapshot => _snapshot;

    /// <summary>Restores the state from a stored snapshot: at startup before the log is opened, or when one is installed.</summary>
    public void Restore(SnapshotFile snapshot, ReadOnlyMemory<byte> state)
    {
        lock (_lock)
        {
            var position = snapshot.Position;
            machine.Restore(position, state);
            (_snapshot, _applied, _snapshotRequestedAt) = (new StoredSnapshot(snapshot), position, position.Index);
            (_bytesSinceSnapshot, _snapshotBytes) = (0, state.Length);
        }
    }

    /// <summary>
    /// Allows entries to be applied. DotNext starts applying when its log is constructed, before it has verified the checksums.
    /// </summary>
    public void OnLogVerified() => _verified.TrySetResult();

    /// <inheritdoc />
    public async ValueTask<long> ApplyAsync(LogEntry entry, CancellationToken token)
    {
        if (entry.IsSnapshot)
        {
            await InstallAsync(entry, token).ConfigureAwait(false);
            return entry.Index;
        }

        await _verified.Task.WaitAsync(token).ConfigureAwait(false);
        if (entry.Index <= _applied.Index)
        {
            // A snapshot was installed after DotNext 6.12 had applied this entry and before it recorded that. It continues after the index
            // that is returned.
            return _applied.Index;
        }

        lock (_lock)
        {
            try
            {
                if (!_hasFailed)
                {
                    Apply(entry);
                }
            }
            catch (Exception error)
            {
                _hasFailed = true;
                fail(error);
            }
        }

        return entry.Index;
    }

    /// <inheritdoc />
    public ValueTask ReclaimGarbageAsync(long watermark, CancellationToken token)
    {
        store.Prune();
        return ValueTask.CompletedTask;
    }

    /// <summary>Waits for a snapshot that is being written.</summary>
    public Task FlushAsync() => _saving;

    /// <summary>Waits for a snapshot that is being taken, and prevents later ones, which would write to a released directory.</summary>
    public Task CloseAsync()
    {
        lock (_lock)
        {
            _isClosed = true;
            return _saving;
        }
    }

    /// <summary>Replaces a snapshot that cannot be read with one of the state in memory. A failure to write it is fatal.</summary>
    /// <returns>False if it had been replaced already, or could not be.</returns>
    public async Task<bool> ReplaceAsync(StoredSnapshot unreadable)
    {
        lock (_lock)
        {
            if (_snapshot != unreadable || _hasFailed)
            {
                return false;
            }

            TryBeginSnapshot();
        }

        await _saving.ConfigureAwait(false);
        return _snapshot != unreadable;
    }

    private void Apply(LogEntry entry)
    {
        var position = new LogPosition(entry.Index, entry.Term);

        // Copy the payload, because the log's memory is reused once a snapshot covers the entry.
        if (!entry.TryGetPayload(out var payload) || !EntryEnvelope.TryOpen(entry.Term, payload.ToArray(), out var content))
        {
            throw new InvalidDataException($"Entry {position.Index} of the log does not match its checksum.");
        }

        Failpoints.Reach(Failpoint.Applying);
        machine.Apply(position, content);
        _applied = position;
        Failpoints.Reach(Failpoint.Applied);
        (entry.Context as PendingProposal)?.OnApplied(position);
        _bytesSinceSnapshot += payload.Length;

        // The limit grows with the state, so that snapshots never write much more than the entries between them.
        var bytesLimit = Math.Max(bytesPerSnapshot, _snapshotBytes);
        if (position.Index - _snapshotRequestedAt >= entriesPerSnapshot || _bytesSinceSnapshot >= bytesLimit)
        {
            TryBeginSnapshot();
        }
    }

    private void TryBeginSnapshot()
    {
        if (_saving.IsCompleted && !_isClosed && !machine.IsOver)
        {
            // A large state takes a good part of a lease to encode, and no renewal is confirmed while an entry is being applied.
            var (position, encode) = (_applied, machine.CaptureSnapshot());
            _saving = DiskThreads.RunAsync(() => Save(position, encode));
            (_snapshotRequestedAt, _bytesSinceSnapshot) = (position.Index, 0);
        }
    }

    private void Save(LogPosition position, Func<ReadOnlySequence<byte>> encode)
    {
        try
        {
            var state = encode();
            Failpoints.Reach(Failpoint.SnapshotTaken);
            var saved = store.Save(position, state);
            Failpoints.Reach(Failpoint.SnapshotSaved);

            // Keep a newer snapshot that a coordinator may have sent in the meantime.
            lock (_lock)
            {
                if (_snapshot is not { } current || current.Index <= position.Index)
                {
                    (_snapshot, _snapshotBytes) = (new StoredSnapshot(saved), state.Length);
                }
            }
        }
        catch (Exception error)
        {
            fail(error);
        }
    }

    private async Task InstallAsync(LogEntry entry, CancellationToken token)
    {
        if (!((IDataTransferObject)entry).TryGetMemory(out var content))
        {
            content = await entry.ToByteArrayAsync(token: token).ConfigureAwait(false);
        }

        if (!SnapshotFormat.TryDecode(content, out var position, out var state) || position.Index != entry.Index)
        {
            throw new InvalidDataException("A truncated or corrupt snapshot was received and rejected.");
        }

        await _saving.ConfigureAwait(false);
        try
        {
            Failpoints.Reach(Failpoint.SnapshotReceived);
            var saved = await DiskThreads.RunAsync(() => store.Save(position, new(state))).ConfigureAwait(false);
            Failpoints.Reach(Failpoint.SnapshotStored);
            Restore(saved, state);
        }
        catch (Exception error)
        {
            fail(error);
            throw;
        }
    }
}
