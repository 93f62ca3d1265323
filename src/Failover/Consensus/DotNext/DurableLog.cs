using DotNext.IO.Log;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using DotNext.Threading;
using Failover.Diagnostics;

namespace Failover.Consensus;

/// <summary>DotNext's log with the promises that it does not keep by itself (safety rule 10).</summary>
/// <remarks>
/// <para>The duties, in this order:</para>
/// <list type="number">
/// <item>Entries from a coordinator are received whole and checked before the log changes; known ones are left alone.</item>
/// <item>Before entries that were acknowledged to an earlier coordinator are replaced, the progress record is taken back.</item>
/// <item>Entries are flushed, then the progress record is written, and only then are they acknowledged or committed
/// (<see cref="LogFlusher"/>).</item>
/// <item>Raft terms never fall along the log: an entry of a leadership that is over is not appended.</item>
/// <item>Raft's own term and vote are in <see cref="Promises"/>, and not in DotNext's file.</item>
/// </list>
/// <para>The interface is listed again so that DotNext calls the methods here instead of the inherited ones.</para>
/// </remarks>
internal sealed class DurableLog : WriteAheadLog, IPersistentState
{
    private readonly EntryCopier _copier = new();
    private readonly StateMachineAdapter _machine;
    private readonly Action<Exception> _fail;
    private readonly Promises _promises;
    private readonly LogFlusher _flusher;
    private readonly AsyncLock _appendTurn = AsyncLock.Semaphore(1, 1);
    private Task? _initialization;
    private long _lastTerm;
    private bool _isClosing;
    private volatile Followers? _followers;

    public DurableLog(DataDirectory directory, StateMachineAdapter machine, Func<long> freeSpace, Action<Exception> fail)
        : base(
            new Options
            {
                Location = directory.RaftPath,
                ChunkSize = RaftPageFiles.DataPageLength,
                MemoryManagement = MemoryManagementStrategy.PrivateMemory,
                HashAlgorithm = IntegrityHashAlgorithm.XxHash3,
            },
            machine)
    {
        _machine = machine;
        _fail = fail;
        _promises = new Promises(directory, fail);
        _flusher = new LogFlusher(directory, this, _promises, freeSpace, fail);
        DiskFlush.Directory(directory.RaftPath);
    }

    /// <summary>Called after each commit, of a coordinator or a follower. Must not block or throw.</summary>
    public Action? Committed { get; set; }

    public long RaftTerm => _promises.RaftTerm;

    /// <inheritdoc />
    long IPersistentState.Term => _promises.RaftTerm;

    /// <summary>Whether everything that this process says next is covered by what is on disk.</summary>
    public bool ArePromisesKept => _promises.AreKept;

    /// <summary>Whether this member has voted for that one in its present Raft term.</summary>
    public bool HasVotedFor(in ClusterMemberId member) => _promises.HasVotedFor(member);

    /// <summary>How long a flush takes on this disk.</summary>
    public TimeSpan FlushTime => _promises.Clock.Usual;

    /// <summary>Since when the disk has been writing; null while it is not.</summary>
    public TimeSpan? WritingSince => _promises.Clock.Since ?? _flusher.Clock.Since;

    /// <summary>What the others have acknowledged, while this member leads and nobody else is known to.</summary>
    public Followers? Followers => _followers;

    /// <summary>How many entries have been read to be sent. For tests.</summary>
    public long CopiedEntries => _copier.Copied;

    /// <summary>Whether everything that is in the log is known to be committed.</summary>
    public bool IsCommitted => LastCommittedEntryIndex >= LastEntryIndex;

    /// <summary>
    /// This member was elected, and sends nothing in its new Raft term before this returns. From now on it commits what a majority has
    /// (docs/design/raft.md). Must not block or throw.
    /// </summary>
    public void BeginLeading(Followers followers) => _followers = followers;

    /// <summary>
    /// Verifies the log's checksums, and only then lets its committed entries be applied. Once, however often it is called.
    /// </summary>
    public override Task InitializeAsync(CancellationToken token = default) => _initialization ??= VerifyAndReplayAsync(token);

    /// <summary>Returns when what this process says next is covered by what is on disk.</summary>
    /// <exception cref="IOException">It could not be written; nothing more may be sent.</exception>
    public ValueTask KeepPromisesAsync(CancellationToken token) => _promises.KeepAsync(token);

    /// <inheritdoc />
    bool IPersistentState.IsVotedFor(in ClusterMemberId id) => _promises.MayVoteFor(id);

    /// <inheritdoc />
    ValueTask<long> IPersistentState.IncrementTermAsync(ClusterMemberId member, CancellationToken token) => new(_promises.Increment(member));

    /// <inheritdoc />
    ValueTask IPersistentState.UpdateTermAsync(long term, bool resetLastVote, CancellationToken token)
    {
        _promises.Raise(term, resetLastVote);
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc />
    ValueTask IPersistentState.UpdateVotedForAsync(ClusterMemberId member, CancellationToken token)
    {
        _promises.Vote(member);
        return ValueTask.CompletedTask;
    }

    /// <summary>Appends an entry of this member, if it is of the current Raft term.</summary>
    /// <exception cref="NotCoordinatorException">It is not.</exception>
    public async ValueTask<long> AppendProposalAsync(BinaryLogEntry entry, CancellationToken token)
    {
        using var turn = await _appendTurn.AcquireAsync(token).ConfigureAwait(false);
        return entry.Term == RaftTerm
            ? await AppendOwnAsync(entry).ConfigureAwait(false)
            : throw new NotCoordinatorException($"Raft term {entry.Term} is over; it is {RaftTerm} now.");
    }

    /// <summary>
    /// Flushes what was appended while it is being replicated; a commit waits for its end. A failure is reported like every other.
    /// </summary>
    /// <param name="index">The last entry to flush.</param>
    public Task FlushInBackgroundAsync(long index) => RunInBackgroundAsync(() => _flusher.EnsureDurableAsync(index));

    /// <summary>
    /// Commits and applies whatever this member has, though nobody else may have it. Only for one that goes on alone, and before it takes part.
    /// </summary>
    public async ValueTask CommitAllAsync()
    {
        await ((IAuditTrail)this).CommitAsync(LastEntryIndex, CancellationToken.None).ConfigureAwait(false);
        await WaitForApplyAsync(LastCommittedEntryIndex, CancellationToken.None).ConfigureAwait(false);
    }

    /// <summary>
    /// Copies entries that are to be sent, up to a few MiB of them; null where a snapshot has replaced the first.
    /// </summary>
    public ValueTask<IReadOnlyList<BinaryLogEntry>?> CopyAsync(long startIndex, long endIndex, CancellationToken token) =>
        ReadAsync(_copier, startIndex, endIndex, token);

    /// <inheritdoc cref="StateMachineAdapter.ReplaceAsync"/>
    public Task<bool> ReplaceSnapshotAsync(StoredSnapshot unreadable) => _machine.ReplaceAsync(unreadable);

    /// <summary>The Raft term of an entry; 0 before the first.</summary>
    public async ValueTask<long> ReadTermAsync(long index) =>
        (await this.ReadTermsAsync(index, index).ConfigureAwait(false)).LastOrDefault();

    /// <summary>
    /// Notes up to where a member has the log, if that entry is of this leadership, and commits what waited for it.
    /// </summary>
    public void Stored(Followers followers, string member, long lastIndex)
    {
        if (followers.Stored(member, lastIndex))
        {
            _ = RunInBackgroundAsync(() => CommitWantedAsync(followers));
        }
    }

    /// <summary>
    /// Reads what is to be sent. DotNext would hold the log's lock until the receiver has answered: while one receiver is silent the
    /// clean-up after a snapshot waits for that lock, and everything else waits behind the clean-up.
    /// </summary>
    async ValueTask<TResult> IAuditTrail<IRaftLogEntry>.ReadAsync<TResult>(
        ILogEntryConsumer<IRaftLogEntry, TResult> reader,
        long startIndex,
        long endIndex,
        CancellationToken token)
    {
        if (reader.LogEntryMetadataOnly)
        {
            return await ReadAsync(reader, startIndex, endIndex, token).ConfigureAwait(false);
        }

        if (await CopyAsync(startIndex, endIndex, token).ConfigureAwait(false) is { } entries)
        {
            return await reader.ReadAsync<BinaryLogEntry, IReadOnlyList<BinaryLogEntry>>(entries, null, token).ConfigureAwait(false);
        }

        // The newest: should its file be replaced before it was read, the receiver is sent the next one.
        var snapshot = _machine.Snapshot!;
        return await reader.ReadAsync<ISnapshot, ISnapshot[]>([snapshot], snapshot.Index, token).ConfigureAwait(false);
    }

    /// <inheritdoc />
    async ValueTask<long> IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(TEntry entry, CancellationToken token)
    {
        using var turn = await _appendTurn.AcquireAsync(token).ConfigureAwait(false);
        return await AppendOwnAsync(entry).ConfigureAwait(false);
    }

    /// <inheritdoc />
    async ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(
        ILogEntryProducer<TEntry> entries,
        long startIndex,
        bool skipCommitted,
        CancellationToken token)
    {
        _followers = null; // Another member leads, and DotNext has ended this one's leadership.
        using (await _appendTurn.AcquireAsync(token).ConfigureAwait(false))
        {
            while (await ReceivedEntries.ReadBatchAsync(entries, token).ConfigureAwait(false) is { Count: > 0 } batch)
            {
                // From here on a cancelled request does not matter: what has arrived is kept, and not sent again.
                await AppendBatchAsync(batch, startIndex).ConfigureAwait(false);
                startIndex += batch.Count;
            }
        }

        // Also without entries: the reply to a heartbeat vouches for the entry before it.
        await _flusher.EnsureDurableAsync(startIndex - 1).ConfigureAwait(false);
        Failpoints.Reach(Failpoint.Acknowledging);
    }

    /// <inheritdoc />
    async ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(TEntry entry, long startIndex, CancellationToken token)
    {
        if (!entry.IsSnapshot)
        {
            throw new InvalidDataException("Entries arrive in batches; this is how a snapshot does.");
        }

        RaftTermGuard.EnsurePlausible(entry.Term, RaftTerm);
        _followers = null; // Another member leads, and DotNext has ended this one's leadership.
        using var appendTurn = await _appendTurn.AcquireAsync(token).ConfigureAwait(false);
        using var flushTurn = await _flusher.TakeTurnAsync(CancellationToken.None).ConfigureAwait(false);
        if (startIndex <= LastCommittedEntryIndex)
        {
            // Committed since DotNext looked: what the snapshot has is here.
            return;
        }

        await DiscardConflictingSuffixAsync(startIndex, entry.Term).ConfigureAwait(false);
        await SettleAsync().ConfigureAwait(false);
        await AppendAsync(entry, startIndex, token).ConfigureAwait(false);
        _lastTerm = LastEntryIndex == startIndex ? entry.Term : _lastTerm;
        await _flusher.InstallAsync(startIndex).ConfigureAwait(false);
    }

    /// <inheritdoc />
    async ValueTask<long> IAuditTrail.CommitAsync(long endIndex, CancellationToken token)
    {
        endIndex = _followers?.Limit(endIndex) ?? endIndex;
        if (endIndex <= LastCommittedEntryIndex)
        {
            return 0;
        }

        await _flusher.EnsureDurableAsync(endIndex).ConfigureAwait(false);
        using var turn = await _flusher.TakeTurnAsync(token).ConfigureAwait(false);
        Failpoints.Reach(Failpoint.Committing);
        var committed = await CommitAsync(endIndex, token).ConfigureAwait(false);
        Failpoints.Reach(Failpoint.Committed);
        Committed?.Invoke();
        return committed;
    }

    /// <inheritdoc />
    protected override async ValueTask DisposeAsyncCore()
    {
        // What runs in the background must not touch the memory of a closed log.
        using (await _appendTurn.AcquireAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await _flusher.CloseAsync().ConfigureAwait(false);
            _isClosing = true;
        }

        await base.DisposeAsyncCore().ConfigureAwait(false);
        await _promises.DisposeAsync().ConfigureAwait(false);
    }

    private static async Task RunInBackgroundAsync(Func<ValueTask> work)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (Exception)
        {
            // Reported where it happened; or the log is closing.
        }
    }

    private async ValueTask CommitWantedAsync(Followers followers)
    {
        using var turn = await _appendTurn.AcquireAsync(CancellationToken.None).ConfigureAwait(false);
        if (!_isClosing && _followers == followers)
        {
            await ((IAuditTrail)this).CommitAsync(followers.Wanted, CancellationToken.None).ConfigureAwait(false);
        }
    }

    private async Task VerifyAndReplayAsync(CancellationToken token)
    {
        // DotNext verifies before it first yields, so a fault is known here.
        var replay = base.InitializeAsync(token);
        if (!replay.IsFaulted)
        {
            _machine.OnLogVerified();
        }

        await _promises.MeasureAsync().ConfigureAwait(false);

        await replay.ConfigureAwait(false);
        _lastTerm = await ReadTermAsync(LastEntryIndex).ConfigureAwait(false);
    }

    private async ValueTask<long> AppendOwnAsync<TEntry>(TEntry entry)
        where TEntry : IRaftLogEntry
    {
        if (entry.Term < _lastTerm)
        {
            throw new NotCoordinatorException($"The log has entries of Raft term {_lastTerm}; Raft term {entry.Term} is over.");
        }

        var index = 0L;
        await _flusher.WriteAsync(async () =>
        {
            _flusher.PrepareAppend(entry.Length ?? 0);
            index = await AppendAsync(entry, CancellationToken.None).ConfigureAwait(false);
        }).ConfigureAwait(false);
        _lastTerm = entry.Term;
        return index;
    }

    /// <summary>
    /// Ends the log at a snapshot's last entry if its own entry there has another Raft term (Raft paper, figure 13). DotNext would keep
    /// what follows. It truncates only by overwriting, so the entry is replaced by itself, which is harmless after a crash.
    /// </summary>
    private async ValueTask DiscardConflictingSuffixAsync(long index, long raftTerm)
    {
        if (index < LastEntryIndex
            && await CopyAsync(index, index, CancellationToken.None).ConfigureAwait(false) is [var own]
            && own.Term != raftTerm)
        {
            await _flusher.WriteAsync(async () =>
            {
                _flusher.Withdraw(index);
                await AppendAsync(own, index, CancellationToken.None).ConfigureAwait(false);
            }).ConfigureAwait(false);
            _lastTerm = own.Term;
        }
    }

    /// <summary>
    /// Returns when DotNext has finished with what was committed. Its flusher still runs after a commit: overtaken by a snapshot, it would look
    /// for the pages of entries that never came, and the log would fail for good.
    /// </summary>
    private async ValueTask SettleAsync()
    {
        await WaitForApplyAsync(LastCommittedEntryIndex, CancellationToken.None).ConfigureAwait(false);
        await _machine.FlushAsync().ConfigureAwait(false);
        if (LastEntryIndex > (_machine.Snapshot?.Index ?? 0))
        {
            // Nothing, appended in the place of the last entry, has that entry flushed again: so there is something to wait for.
            await AppendAsync(new LogEntryProducer<BinaryLogEntry>(), LastEntryIndex, skipCommitted: true, CancellationToken.None)
                .ConfigureAwait(false);
            await FlushAsync(CancellationToken.None).ConfigureAwait(false);
        }
    }

    private async ValueTask AppendBatchAsync(List<BinaryLogEntry> batch, long startIndex)
    {
        RaftTermGuard.EnsurePlausible(batch.Max(entry => entry.Term), RaftTerm);
        var known = await this.CountKnownAsync(batch, startIndex).ConfigureAwait(false);
        if (known == batch.Count)
        {
            return;
        }

        // A member learns of a planned stop by the entry that promotes it.
        TieredCompilationPause.Shared.Begin();
        var fresh = batch[known..];
        startIndex += known;
        Failpoints.Reach(Failpoint.EntriesReceived);
        using (await _flusher.TakeTurnAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await _flusher.WriteAsync(async () =>
            {
                _flusher.PrepareAppend(fresh.Sum(entry => (long)entry.Content.Length));
                _flusher.Withdraw(startIndex);
                await AppendAsync(new LogEntryProducer<BinaryLogEntry>(fresh), startIndex, skipCommitted: true, CancellationToken.None)
                    .ConfigureAwait(false);
                Failpoints.Reach(Failpoint.EntriesAppended);
            }).ConfigureAwait(false);
        }

        _lastTerm = fresh[^1].Term;
    }
}
