using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using DotNext.Threading;
using Failover.Diagnostics;
using Failover.Storage;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Flushes the log, then writes the progress record that states how much of it is durable (safety rule 10). Only entries that the record
/// covers may be acknowledged or committed.
/// </summary>
/// <remarks>
/// A write failure is fatal: it is reported and never retried. Flushes and commits are serialized, because two concurrent waits for a flush
/// would crash the process in DotNext 6.12.
/// </remarks>
internal sealed class LogFlusher(
    DataDirectory directory,
    WriteAheadLog log,
    HardStateStore hardState,
    Func<long> freeSpace,
    Action<Exception> fail)
{
    private readonly AsyncLock _turn = AsyncLock.Semaphore(1, 1);
    private RaftPages? _durablePages;
    private bool _isClosed;

    /// <summary>Tracks the pending writes.</summary>
    public WriteClock Clock { get; } = new(TimeProvider.System);

    public TimeSpan FlushTime => directory.Disk.Flushes.Typical;

    public TimeSpan SlowFlush => directory.Disk.SlowFlush;

    /// <summary>The last entry that is flushed and covered by the progress record.</summary>
    public long DurableIndex => directory.Progress.Current.LastIndex;

    /// <summary>Runs a flush or commit that nobody awaits.</summary>
    public static async Task RunInBackgroundAsync(Func<ValueTask> work, ILogger logger)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // Already reported at its source, or the log is closing.
            logger.LogIfUnexpected(error);
        }
    }

    /// <summary>Acquires the flush lock, which blocks other flushes and commits until the result is disposed.</summary>
    public ValueTask<AsyncLock.Scope> TakeTurnAsync(CancellationToken token) => _turn.AcquireAsync(token);

    /// <summary>Flushes the log up to the index, and updates the progress record.</summary>
    /// <exception cref="ObjectDisposedException">The log is closed, and the entry may not be on disk.</exception>
    public async ValueTask EnsureDurableAsync(long index)
    {
        if (DurableIndex >= index)
        {
            return;
        }

        using var turn = await TakeTurnAsync(CancellationToken.None).ConfigureAwait(false);
        if (DurableIndex >= index)
        {
            return;
        }

        ObjectDisposedException.ThrowIf(_isClosed, this);
        await WriteAsync(async () =>
        {
            var lastIndex = log.LastEntryIndex;
            var persisting = hardState.PersistAsync(CancellationToken.None);
            await FlushAsync().ConfigureAwait(false);
            await persisting.ConfigureAwait(false);
            Failpoints.Reach(Failpoint.EntriesFlushed);
            await RecordAsync(lastIndex).ConfigureAwait(false);
            Failpoints.Reach(Failpoint.ProgressWritten);
        }).ConfigureAwait(false);
    }

    /// <summary>Rolls the progress record back to before an entry that is about to be replaced. Requires the flush lock.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The entry is committed.</exception>
    public async ValueTask WithdrawAsync(long index)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(index, log.LastCommittedEntryIndex);
        if (DurableIndex >= index)
        {
            await RecordAsync(index - 1).ConfigureAwait(false);
        }
    }

    /// <summary>Flushes and records a received snapshot. Requires the flush lock.</summary>
    public ValueTask InstallAsync(long snapshotIndex) => WriteAsync(async () =>
    {
        await FlushAsync().ConfigureAwait(false);
        await RecordAsync(Math.Max(DurableIndex, snapshotIndex), installed: snapshotIndex).ConfigureAwait(false);
    });

    /// <summary>Checks that an append of that many bytes can be flushed. Must not run concurrently with another append.</summary>
    /// <exception cref="IOException">The disk has no room, or another program keeps a page open.</exception>
    public void PrepareAppend(long length)
    {
        if (DurableIndex >= log.LastEntryIndex)
        {
            var pages = _durablePages ?? RaftPageFiles.List(directory.RaftPath);
            RaftPageFiles.WaitUntilWritable(directory.RaftPath, pages);
        }

        var free = freeSpace();
        if (free < length + DiskSpace.MinFree)
        {
            throw new IOException(
                $"The disk of {directory.RaftPath} has {free} bytes left; {length + DiskSpace.MinFree} are needed to append an entry of " +
                $"{length} bytes.");
        }
    }

    /// <summary>Runs a disk write, and reports its failure.</summary>
    public async ValueTask WriteAsync(Func<ValueTask> write)
    {
        try
        {
            await Clock.TrackAsync(write).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not (OperationCanceledException or ObjectDisposedException))
        {
            fail(error);
            throw;
        }
    }

    /// <summary>Waits for a pending flush and prevents new ones, so that the log's memory can be released.</summary>
    public async ValueTask CloseAsync()
    {
        using var turn = await TakeTurnAsync(CancellationToken.None).ConfigureAwait(false);
        _isClosed = true;
    }

    private async ValueTask FlushAsync()
    {
        using var watched = directory.Disk.Begin();
        await log.FlushAsync(CancellationToken.None).ConfigureAwait(false);
        directory.Disk.OnLogFlushed();
        var pages = RaftPageFiles.List(directory.RaftPath);
        if (pages.HasNewPageSince(_durablePages))
        {
            await DiskThreads.RunAsync(() => RaftPageFiles.FlushNames(directory.RaftPath)).ConfigureAwait(false);
        }

        _durablePages = pages;
    }

    private ValueTask RecordAsync(long lastIndex, long? installed = null)
    {
        var progress = new LogProgress(
            lastIndex, Math.Min(log.LastCommittedEntryIndex, lastIndex), installed ?? directory.Progress.Current.InstalledSnapshot);
        return directory.Disk.WriteAsync(() => directory.Progress.Write(progress));
    }
}
