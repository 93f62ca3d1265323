using DotNext.IO.Log;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using DotNext.Threading;
using Failover.Diagnostics;
using Failover.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Raft;

/// <summary>DotNext's log, with the durability guarantees that it does not provide by itself (safety rule 10).</summary>
/// <remarks>
/// <list type="number">
/// <item>Entries from a coordinator are fully received and verified before the log changes. Known entries are skipped.</item>
/// <item>The progress record is rolled back before entries that were acknowledged to an earlier coordinator are replaced.</item>
/// <item>Entries are flushed, then the progress record is written, and only then are they acknowledged or committed
/// (<see cref="LogFlusher"/>).</item>
/// <item>Raft terms never decrease along the log: an entry from a leadership that has ended is not appended.</item>
/// <item>The Raft term and vote are stored by <see cref="HardStateStore"/>, not in DotNext's file.</item>
/// </list>
/// <para>The interface is reimplemented so that DotNext calls these methods instead of the inherited ones.</para>
/// </remarks>
internal sealed class DurableLog : WriteAheadLog, IPersistentState
{
    private readonly EntryCopier _copier = new();
    private readonly StateMachineAdapter _machine;
    private readonly Action<Exception> _fail;
    private readonly HardStateStore _hardState;
    private readonly LogFlusher _flusher;
    private readonly AsyncLock _appendTurn = AsyncLock.Semaphore(1, 1);
    private Task? _initialization;
    private long _lastTerm;
    private bool _isClosing;
    private volatile ProgressTracker? _progress;
    private volatile Ballot? _victory;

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
        _hardState = new HardStateStore(directory, fail);
        _flusher = new LogFlusher(directory, this, _hardState, freeSpace, fail);
        DiskFlush.Directory(directory.RaftPath);
    }

    /// <summary>Receives the unexpected failures of background flushes and commits.</summary>
    public ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>Called after each commit, on a coordinator or a follower. Must not block or throw.</summary>
    public Action? Committed { get; set; }

    public long RaftTerm => _hardState.RaftTerm;

    /// <inheritdoc />
    long IPersistentState.Term => _hardState.RaftTerm;

    /// <summary>
    /// The campaign that this member has won and has not yet used to lead. It is never persisted, because a restarted member cannot know
    /// whether it has led in its Raft term.
    /// </summary>
    public Ballot? Victory
    {
        get => _victory;
        set => _victory = value;
    }

    /// <summary>Whether the current Raft term and vote are persisted, so that messages may be sent.</summary>
    public bool IsHardStatePersisted => _hardState.IsPersisted;

    /// <summary>Whether this member has voted for the given member in the current Raft term.</summary>
    public bool HasVotedFor(in ClusterMemberId member) => _hardState.HasVotedFor(member);

    /// <inheritdoc cref="HardStateStore.MayVoteFor"/>
    public bool MayVoteFor(in ClusterMemberId member) => _hardState.MayVoteFor(member);

    public long LastEntryTerm => Volatile.Read(ref _lastTerm);

    /// <summary>How long a flush takes on this disk.</summary>
    public TimeSpan FlushTime => _flusher.FlushTime;

    /// <inheritdoc cref="DiskWatch.SlowFlush"/>
    public TimeSpan SlowFlush => _flusher.SlowFlush;

    /// <summary>When the oldest pending write began; null if there is none.</summary>
    public TimeSpan? WritingSince => _hardState.Clock.Since ?? _flusher.Clock.Since;

    /// <summary>The followers' acknowledgements in this member's leadership; null once another leader is known.</summary>
    public ProgressTracker? Progress => _progress;

    /// <summary>How many entries have been read to be sent. For tests.</summary>
    public long CopiedEntries => _copier.Copied;

    /// <summary>Whether the whole log is known to be committed.</summary>
    public bool IsCommitted => LastCommittedEntryIndex >= LastEntryIndex;

    /// <summary>
    /// Called when this member is elected, before it sends anything in the new Raft term. From then on, only entries stored by a majority
    /// are committed (docs/design/raft.md). Must not block or throw.
    /// </summary>
    public void BeginLeading(ProgressTracker progress) => _progress = progress;

    /// <summary>Verifies the log's checksums before its committed entries are applied. Runs only once.</summary>
    public override Task InitializeAsync(CancellationToken token = default) => _initialization ??= VerifyAndReplayAsync(token);

    /// <summary>Persists the current Raft term and vote. Call this before sending a message.</summary>
    /// <exception cref="IOException">The write failed; nothing more may be sent.</exception>
    public ValueTask PersistHardStateAsync(CancellationToken token) => _hardState.PersistAsync(token);

    /// <inheritdoc />
    bool IPersistentState.IsVotedFor(in ClusterMemberId id) => _hardState.MayVoteFor(id);

    /// <summary>Begins a candidacy. If this member has already won the current Raft term, DotNext counts those votes again.</summary>
    ValueTask<long> IPersistentState.IncrementTermAsync(ClusterMemberId member, CancellationToken token)
    {
        var isRecount = Victory?.RaftTerm == RaftTerm && HasVotedFor(member);
        return new(isRecount ? RaftTerm : _hardState.Increment(member));
    }

    /// <inheritdoc />
    ValueTask IPersistentState.UpdateTermAsync(long term, bool resetLastVote, CancellationToken token)
    {
        _hardState.Raise(term, resetLastVote);
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc />
    ValueTask IPersistentState.UpdateVotedForAsync(ClusterMemberId member, CancellationToken token)
    {
        _hardState.Vote(member);
        return ValueTask.CompletedTask;
    }

    /// <summary>Appends an entry that this member proposes.</summary>
    /// <exception cref="NotCoordinatorException">The entry is not from the current Raft term.</exception>
    public async ValueTask<long> AppendProposalAsync(BinaryLogEntry entry, CancellationToken token)
    {
        using var turn = await _appendTurn.AcquireAsync(token).ConfigureAwait(false);
        return entry.Term == RaftTerm
            ? await AppendOwnAsync(entry).ConfigureAwait(false)
            : throw new NotCoordinatorException($"Raft term {entry.Term} has ended; the current Raft term is {RaftTerm}.");
    }

    /// <summary>
    /// Flushes the log up to the index, concurrently with replication. A commit waits for the flush. Failures are reported as fatal.
    /// </summary>
    public Task FlushInBackgroundAsync(long index) => LogFlusher.RunInBackgroundAsync(() => _flusher.EnsureDurableAsync(index), Logger);

    /// <summary>
    /// Commits and applies the whole log, even if no other member has it. Only for recovery, before the member joins the cluster.
    /// </summary>
    public async ValueTask CommitAllAsync()
    {
        await ((IAuditTrail)this).CommitAsync(LastEntryIndex, CancellationToken.None).ConfigureAwait(false);
        await WaitForApplyAsync(LastCommittedEntryIndex, CancellationToken.None).ConfigureAwait(false);
    }

    /// <summary>Copies up to a few MiB of entries for sending. Returns null if a snapshot has replaced the first one.</summary>
    public ValueTask<IReadOnlyList<BinaryLogEntry>?> CopyAsync(long startIndex, long endIndex, CancellationToken token) =>
        ReadAsync(_copier, startIndex, endIndex, token);

    /// <inheritdoc cref="StateMachineAdapter.ReplaceAsync"/>
    public Task<bool> ReplaceSnapshotAsync(StoredSnapshot unreadable) => _machine.ReplaceAsync(unreadable);

    /// <summary>The Raft term of an entry; 0 before the first.</summary>
    public async ValueTask<long> ReadTermAsync(long index) =>
        (await this.ReadTermsAsync(index, index).ConfigureAwait(false)).LastOrDefault();

    /// <summary>
    /// Records a member's match index, which must be an entry of this leadership or 0, and commits the entries that waited for it.
    /// </summary>
    public void SetMatchIndex(ProgressTracker progress, string member, long lastIndex)
    {
        if (progress.SetMatchIndex(member, lastIndex))
        {
            _ = LogFlusher.RunInBackgroundAsync(() => CommitRequestedAsync(progress), Logger);
        }
    }

    /// <summary>
    /// Copies the entries before they are sent. DotNext would hold the log's lock until the receiver responds. An unresponsive receiver
    /// would then block the compaction after a snapshot, and every other operation would queue behind that compaction.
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

        // Use the newest snapshot. If its file is replaced before it is read, the receiver gets the next one.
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
        _progress = null; // Another member leads, and DotNext has ended this one's leadership.
        using (await _appendTurn.AcquireAsync(token).ConfigureAwait(false))
        {
            while (await ReceivedEntries.ReadBatchAsync(entries, token).ConfigureAwait(false) is { Count: > 0 } batch)
            {
                // Ignore cancellation from here on: received entries are kept, so that they need not be resent.
                await AppendBatchAsync(batch, startIndex).ConfigureAwait(false);
                startIndex += batch.Count;
            }
        }

        // Needed even without entries, because a heartbeat's response acknowledges the preceding entry.
        await _flusher.EnsureDurableAsync(startIndex - 1).ConfigureAwait(false);
        Failpoints.Reach(Failpoint.Acknowledging);
    }

    /// <inheritdoc />
    async ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(TEntry entry, long startIndex, CancellationToken token)
    {
        if (!entry.IsSnapshot)
        {
            throw new InvalidDataException("Only a snapshot can be appended on its own; entries must be appended in batches.");
        }

        RaftTermGuard.EnsurePlausible(entry.Term, RaftTerm);
        _progress = null; // Another member leads, and DotNext has ended this one's leadership.
        using var appendTurn = await _appendTurn.AcquireAsync(token).ConfigureAwait(false);
        using var flushTurn = await _flusher.TakeTurnAsync(CancellationToken.None).ConfigureAwait(false);
        if (startIndex <= LastCommittedEntryIndex)
        {
            // Committed since DotNext checked, so the log already has everything in the snapshot.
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
        endIndex = _progress?.LimitCommit(endIndex) ?? endIndex;
        if (endIndex <= LastCommittedEntryIndex)
        {
            return 0;
        }

        await _flusher.EnsureDurableAsync(endIndex).ConfigureAwait(false);
        using var turn = await _flusher.TakeTurnAsync(token).ConfigureAwait(false);
        if (endIndex > _flusher.DurableIndex)
        {
            var error = new InvalidOperationException($"Entry {endIndex} must not be committed: the log ends at {_flusher.DurableIndex}.");
            _fail(error);
            throw error;
        }

        Failpoints.Reach(Failpoint.Committing);
        var committed = await CommitAsync(endIndex, token).ConfigureAwait(false);
        Failpoints.Reach(Failpoint.Committed);
        Committed?.Invoke();
        return committed;
    }

    /// <inheritdoc />
    protected override async ValueTask DisposeAsyncCore()
    {
        // Background work must not touch the memory of a closed log.
        using (await _appendTurn.AcquireAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await _flusher.CloseAsync().ConfigureAwait(false);
            _isClosing = true;
        }

        await base.DisposeAsyncCore().ConfigureAwait(false);
        await _hardState.DisposeAsync().ConfigureAwait(false);
    }

    private async ValueTask CommitRequestedAsync(ProgressTracker progress)
    {
        using var turn = await _appendTurn.AcquireAsync(CancellationToken.None).ConfigureAwait(false);
        if (!_isClosing && _progress == progress)
        {
            // Limited here, because another leader's request may clear the field before the commit reads it.
            await ((IAuditTrail)this).CommitAsync(progress.LimitCommit(progress.RequestedCommitIndex), CancellationToken.None)
                .ConfigureAwait(false);
        }
    }

    private async Task VerifyAndReplayAsync(CancellationToken token)
    {
        // DotNext verifies the log synchronously, so a failure is already visible here.
        var replay = base.InitializeAsync(token);
        if (!replay.IsFaulted)
        {
            _machine.OnLogVerified();
        }

        await _hardState.MeasureAsync().ConfigureAwait(false);

        await replay.ConfigureAwait(false);
        _lastTerm = await ReadTermAsync(LastEntryIndex).ConfigureAwait(false);
    }

    private async ValueTask<long> AppendOwnAsync<TEntry>(TEntry entry)
        where TEntry : IRaftLogEntry
    {
        if (entry.Term < _lastTerm)
        {
            throw new NotCoordinatorException($"The log has entries of Raft term {_lastTerm}; Raft term {entry.Term} has ended.");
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
                await _flusher.WithdrawAsync(index).ConfigureAwait(false);
                await AppendAsync(own, index, CancellationToken.None).ConfigureAwait(false);
            }).ConfigureAwait(false);
            _lastTerm = own.Term;
        }
    }

    /// <summary>
    /// Waits until DotNext has applied and flushed all committed entries. Its flusher keeps running after a commit. If a snapshot overtook
    /// it, it would look for pages of entries that were never received, and the log would fail permanently.
    /// </summary>
    private async ValueTask SettleAsync()
    {
        await WaitForApplyAsync(LastCommittedEntryIndex, CancellationToken.None).ConfigureAwait(false);
        await _machine.FlushAsync().ConfigureAwait(false);
        if (LastEntryIndex > (_machine.Snapshot?.Index ?? 0))
        {
            // An empty append at the last index makes DotNext flush that entry again, which gives us a flush to wait for.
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

        var fresh = batch[known..];
        startIndex += known;
        Failpoints.Reach(Failpoint.EntriesReceived);
        using (await _flusher.TakeTurnAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await _flusher.WriteAsync(async () =>
            {
                _flusher.PrepareAppend(fresh.Sum(entry => (long)entry.Content.Length));
                await _flusher.WithdrawAsync(startIndex).ConfigureAwait(false);
                await AppendAsync(new LogEntryProducer<BinaryLogEntry>(fresh), startIndex, skipCommitted: true, CancellationToken.None)
                    .ConfigureAwait(false);
                Failpoints.Reach(Failpoint.EntriesAppended);
            }).ConfigureAwait(false);
        }

        _lastTerm = fresh[^1].Term;
    }
}
