using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>This member's open log: the data directory, the state machine and DotNext's log.</summary>
internal sealed class OpenLog : IAsyncDisposable
{
    private readonly DataDirectory _directory;
    private readonly EpochRegistry _epochs;

    private OpenLog(DataDirectory directory, EpochRegistry epochs, StateMachineAdapter machine, DurableLog storage)
    {
        _directory = directory;
        _epochs = epochs;
        Machine = machine;
        Storage = storage;
    }

    public StateMachineAdapter Machine { get; }

    public DurableLog Storage { get; }

    /// <summary>
    /// Locks and checks the directory, restores the snapshot, verifies the log, and applies what is known to be committed.
    /// </summary>
    public static async Task<OpenLog> OpenAsync(
        ConsensusSettings settings,
        IReplicatedStateMachine machine,
        EpochRegistry epochs,
        Func<long> freeSpace,
        Action<Exception> fail,
        CancellationToken token,
        DiskWatch? disk = null)
    {
        var directory = await DiskThreads.RunAsync(() => DataDirectory.Open(settings, disk)).ConfigureAwait(false);
        DurableLog? storage = null;
        try
        {
            directory.EnsureSpace(freeSpace());
            var entriesPerSnapshot = Failpoints.EntriesPerSnapshot ?? settings.EntriesPerSnapshot;
            var adapter = new StateMachineAdapter(machine, directory.Snapshots, entriesPerSnapshot, settings.BytesPerSnapshot, fail);
            RestoreNewest(directory, adapter);
            storage = await DiskThreads.RunAsync(() => new DurableLog(directory, adapter, freeSpace, fail)).ConfigureAwait(false);
            await InitializeAsync(directory, storage, token).ConfigureAwait(false);
            await DiskThreads.RunAsync(() => epochs.Open(directory, fail)).ConfigureAwait(false);
            return new OpenLog(directory, epochs, adapter, storage);
        }
        catch (Exception error)
        {
            if (storage is not null)
            {
                await storage.DisposeAsync().ConfigureAwait(false);
            }

            directory.Dispose();
            if (StorageErrors.IsSystemError(error))
            {
                throw directory.NotOpened(error);
            }

            throw;
        }
    }

    /// <summary>Waits until all committed entries are applied.</summary>
    public ValueTask WaitForApplyAsync(CancellationToken token) => Storage.WaitForApplyAsync(Storage.LastCommittedEntryIndex, token);

    /// <summary>Returns the position of the last entry.</summary>
    public async Task<LogPosition> FindLastAsync()
    {
        var index = Storage.LastEntryIndex;

        // Raft terms never decrease along the log, and a snapshot may have replaced all entries.
        return new LogPosition(index, Math.Max(Machine.Snapshot?.Term ?? 0, await Storage.ReadTermAsync(index).ConfigureAwait(false)));
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Machine.CloseAsync().ConfigureAwait(false);
            await Storage.DisposeAsync().ConfigureAwait(false);
        }
        finally
        {
            await ReleaseDirectoryAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Unlocks the data directory. Also called on its own when disposal cannot complete.</summary>
    public Task ReleaseDirectoryAsync() => DiskThreads.RunAsync(() =>
    {
        _epochs.Close();
        _directory.Dispose();
    });

    private static void RestoreNewest(DataDirectory directory, StateMachineAdapter adapter)
    {
        if (directory.TakeNewest() is not { } newest)
        {
            return;
        }

        try
        {
            adapter.Restore(newest.Snapshot, newest.State);
        }
        catch (InvalidDataException error)
        {
            throw directory.Damaged(newest.Snapshot.Path, "The snapshot is intact, but this version cannot read the state in it.", error);
        }
    }

    private static async Task InitializeAsync(DataDirectory directory, DurableLog storage, CancellationToken token)
    {
        try
        {
            await storage.InitializeAsync(token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            throw directory.NotOpened(error);
        }
    }
}
