using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using DotNext.Threading;
using Failover.Diagnostics;

namespace Failover.Consensus;

/// <summary>
/// Writes the log to disk, and then the progress record that says how far it is there (rule 10). Only what the record covers may be
/// acknowledged or committed.
/// </summary>
/// <remarks>
/// Any failure to write is final: it is reported, and no flush is tried again. Two concurrent waits for a flush would end the process in
/// DotNext 6.12, so flushes and commits take turns.
/// </remarks>
/// <param name="directory">Has the progress record.</param>
/// <param name="log">What is flushed.</param>
/// <param name="promises">Are on disk before any entry counts.</param>
/// <param name="freeSpace">How many bytes the disk has left.</param>
/// <param name="fail">Receives each failure to write.</param>
internal sealed class LogFlusher(
    DataDirectory directory,
    WriteAheadLog log,
    Promises promises,
    Func<long> freeSpace,
    Action<Exception> fail)
{
    private readonly AsyncLock _turn = AsyncLock.Semaphore(1, 1);
    private (long Data, long Metadata) _durablePages = (-1, -1);
    private bool _isClosed;

    /// <summary>Knows how long a flush of the log takes.</summary>
    public WriteClock Clock { get; } = new(TimeProvider.System);

    /// <summary>The last entry that is on disk and on record.</summary>
    public long DurableIndex => directory.Progress.Current.LastIndex;

    /// <summary>Keeps everybody else from flushing and committing until the result is disposed.</summary>
    public ValueTask<AsyncLock.Scope> TakeTurnAsync(CancellationToken token) => _turn.AcquireAsync(token);

    /// <summary>Returns when the log is on disk and on record up to that entry.</summary>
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
            var keeping = promises.KeepAsync(CancellationToken.None);
            await FlushAsync().ConfigureAwait(false);
            await keeping.ConfigureAwait(false);
            Failpoints.Reach(Failpoint.EntriesFlushed);
            Record(lastIndex);
            Failpoints.Reach(Failpoint.ProgressWritten);
        }).ConfigureAwait(false);
    }

    /// <summary>Takes the record back to before an entry that is about to be replaced. In turn only.</summary>
    public void Withdraw(long index)
    {
        if (DurableIndex >= index)
        {
            Record(index - 1);
        }
    }

    /// <summary>Flushes a snapshot that another member sent, and records it. In turn only.</summary>
    public ValueTask InstallAsync(long snapshotIndex) => WriteAsync(async () =>
    {
        await FlushAsync().ConfigureAwait(false);
        Record(Math.Max(DurableIndex, snapshotIndex), installed: snapshotIndex);
    });

    /// <summary>Checks that an append of that many bytes can be flushed. Must not run concurrently with another append.</summary>
    /// <exception cref="IOException">The disk has no room, or another program keeps a page open.</exception>
    public void PrepareAppend(long length)
    {
        if (DurableIndex >= log.LastEntryIndex)
        {
            var pages = _durablePages is (-1, -1) ? RaftPageFiles.Newest(directory.RaftPath) : _durablePages;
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

    /// <summary>Does something that writes to disk, and reports its failure.</summary>
    public async ValueTask WriteAsync(Func<ValueTask> write)
    {
        try
        {
            await Clock.MeasureAsync(write).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not (OperationCanceledException or ObjectDisposedException))
        {
            fail(error);
            throw;
        }
    }

    /// <summary>Returns when no flush is under way and none can begin, so that the log's memory may be released.</summary>
    public async ValueTask CloseAsync()
    {
        using var turn = await TakeTurnAsync(CancellationToken.None).ConfigureAwait(false);
        _isClosed = true;
    }

    private async ValueTask FlushAsync()
    {
        using var watched = directory.Disk.Begin();
        await log.FlushAsync(CancellationToken.None).ConfigureAwait(false);
        var pages = RaftPageFiles.Newest(directory.RaftPath);
        if (pages != _durablePages)
        {
            RaftPageFiles.FlushNames(directory.RaftPath);
            _durablePages = pages;
        }
    }

    private void Record(long lastIndex, long? installed = null) => directory.Progress.Write(new LogProgress(
        lastIndex,
        Math.Min(log.LastCommittedEntryIndex, lastIndex),
        installed ?? directory.Progress.Current.InstalledSnapshot));
}
