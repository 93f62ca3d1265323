using System.Net;
using System.Security.Cryptography;
using System.Text;
using DotNext.IO;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>DotNext's proxy for a voter, which sends its requests over our transport.</summary>
internal sealed class RaftMember(string name, EndPoint address, RaftNode node, MemberLink? link, ILogger logger)
    : IRaftClusterMember, IDisposable
{
    private IRaftClusterMember.ReplicationState _state;

    /// <summary>The last request to this member; incomplete until it responds.</summary>
    private Task _sending = Task.CompletedTask;

    /// <summary>Whether the last request is still pending, or has made no progress.</summary>
    private volatile bool _isStalled;

    private bool _wasIdle;
    private long _announcedTerm;

    /// <inheritdoc />
    event Action<ClusterMemberStatusChangedEventArgs>? IClusterMember.MemberStatusChanged
    {
        add { }
        remove { }
    }

    public string Name => name;

    /// <summary>Null for the local member.</summary>
    public MemberLink? Link => link;

    /// <summary>Whether this follower is missing entries. A stalled follower is retried after a heartbeat.</summary>
    public bool NeedsRound => link is { IsOpen: true } && !_isStalled && node.Log.Progress?.MatchIndexOf(name) < node.Log.LastEntryIndex;

    /// <inheritdoc />
    public EndPoint EndPoint => address;

    /// <summary>Derived from the name, because hosts may use different addresses for the same member.</summary>
    public ClusterMemberId Id { get; } = IdOf(name);

    /// <inheritdoc />
    public bool IsRemote => link is not null;

    /// <inheritdoc />
    public bool IsLeader => node.Leader == this;

    /// <inheritdoc />
    public ClusterMemberStatus Status => ClusterMemberStatus.Available;

    /// <inheritdoc />
    ref IRaftClusterMember.ReplicationState IRaftClusterMember.State => ref _state;

    public static ClusterMemberId IdOf(string name) => new(SHA256.HashData(Encoding.UTF8.GetBytes(name)));

    /// <summary>Sends this follower a heartbeat with the commit index, if this process leads. Does not wait.</summary>
    public void SendHeartbeat()
    {
        if (!node.Leads || node.Log.Progress is not { } progress || !node.Log.IsHardStatePersisted || node.HasFailed || node.IsStarved)
        {
            return;
        }

        var (number, request) = progress.NextHeartbeat(name, node.Log.LastCommittedEntryIndex);
        TraceFirstRequest(progress.RaftTerm);
        link!.Send(request, response => OnHeartbeatResponse(progress, number, response));
    }

    /// <inheritdoc />
    public ValueTask<IReadOnlyDictionary<string, string>> GetMetadataAsync(bool refresh, CancellationToken token) =>
        ValueTask.FromResult<IReadOnlyDictionary<string, string>>(new Dictionary<string, string>());

    /// <inheritdoc />
    public Task<bool> ResignAsync(CancellationToken token) => Task.FromResult(false);

    /// <inheritdoc />
    public Task<long?> SynchronizeAsync(long commitIndex, CancellationToken token) => Task.FromResult<long?>(null);

    /// <inheritdoc />
    public ValueTask CancelPendingRequestsAsync() => ValueTask.CompletedTask;

    /// <inheritdoc />
    public void Dispose()
    {
        // The log owns the links.
    }

    /// <summary>
    /// Called when DotNext wants to campaign; it waits for the result without a timeout. The local member runs the election against all
    /// voters and decides the result, so remote members always accept.
    /// </summary>
    public async Task<Result<PreVoteResult>> PreVoteAsync(long term, long lastLogIndex, long lastLogTerm, CancellationToken token)
    {
        var isElected = IsRemote
            || await node.Campaigns.ElectAsync(new Ballot(term + 1, lastLogIndex, lastLogTerm), token).ConfigureAwait(false);
        return new() { Term = term, Value = isElected ? PreVoteResult.Accepted : PreVoteResult.RejectedByLeader };
    }

    /// <summary>
    /// Called when DotNext counts the votes. They were collected earlier, and are valid only for exactly this Raft term and log.
    /// </summary>
    public Task<Result<bool>> VoteAsync(long term, long lastLogIndex, long lastLogTerm, CancellationToken token) =>
        Task.FromResult(new Result<bool> { Term = term, Value = node.Campaigns.CountVote(new(term, lastLogIndex, lastLogTerm)) });

    /// <inheritdoc />
    public Task<Result<ReplicationStatus>> AppendEntriesAsync<TEntry, TList>(
        long term, TList entries, long prevLogIndex, long prevLogTerm, long commitIndex, CancellationToken token)
        where TEntry : IRaftLogEntry
        where TList : IReadOnlyList<TEntry>
    {
        var (progress, batch) = (ProgressIn(term), entries as IReadOnlyList<BinaryLogEntry> ?? []);
        if (batch.Count == 0 && progress.MatchIndexOf(name) >= prevLogIndex)
        {
            return IdleAsync(term, prevLogIndex, token);
        }

        _wasIdle = false;
        return SendOrSkipAsync(
            () => AppendAsync(progress, batch, (prevLogIndex, prevLogTerm), commitIndex, token),
            ResultOf(new RaftResponse(term, RaftVerdict.Yes), prevLogIndex + batch.Count),
            token);
    }

    /// <inheritdoc />
    public Task<Result<HeartbeatResult>> InstallSnapshotAsync(
        long term, IRaftLogEntry snapshot, long snapshotIndex, IDataTransferObject configuration, long configurationVersion,
        CancellationToken token)
    {
        var progress = ProgressIn(term);
        return SendOrSkipAsync(
            () => InstallAsync(progress, (StoredSnapshot)snapshot, token),
            new() { Term = term, Value = HeartbeatResult.Replicated },
            token);
    }

    private void TraceFirstRequest(long raftTerm)
    {
        if (link!.IsOpen && Interlocked.Exchange(ref _announcedTerm, raftTerm) != raftTerm)
        {
            node.Trace.OnFirstHeartbeatSent(name, raftTerm);
        }
    }

    private void OnHeartbeatResponse(ProgressTracker progress, long number, RaftResponse response)
    {
        if (!node.OnResponse(progress, name, number, response))
        {
            return;
        }

        if (response.Verdict == RaftVerdict.No)
        {
            // The follower has lost entries that it had acknowledged.
            node.Log.SetMatchIndex(progress, name, 0);
        }

        node.BeginRoundIfLater(progress.MatchIndexOf(name));
    }

    /// <summary>Completes a round that has nothing for this follower, without a request: heartbeats carry the commit index.</summary>
    private async Task<Result<ReplicationStatus>> IdleAsync(long term, long lastIndex, CancellationToken token)
    {
        var isIdle = node.IdleRounds.IsIdle;
        if (isIdle)
        {
            // DotNext changes the process's GC latency mode during a round that nobody requested, so only a requested one is held.
            node.RequestNextRound();
            if (_wasIdle)
            {
                await node.IdleRounds.HoldAsync(token).ConfigureAwait(false);
            }
        }

        _wasIdle = isIdle;
        return ResultOf(new RaftResponse(term, RaftVerdict.Stored), lastIndex);
    }

    /// <summary>Sends a batch, and the earlier entries that the follower lacks. DotNext would take several rounds.</summary>
    private async Task<Result<ReplicationStatus>> AppendAsync(
        ProgressTracker progress, IReadOnlyList<BinaryLogEntry> batch, (long Index, long Term) before, long commitIndex,
        CancellationToken token)
    {
        var (log, term, target) = (node.Log, progress.RaftTerm, before.Index + batch.Count);
        var cursor = AppendCursor.Start(term, before.Index, target);
        for (var copied = batch.Count > 0 ? batch : null; ; copied = null)
        {
            // The term is read first: if a snapshot covers that entry by then, the copy fails.
            var preceding = cursor.PrecedingIndex;
            var precedingTerm = copied is null ? await log.ReadTermAsync(preceding).ConfigureAwait(false) : before.Term;
            if ((copied ?? await log.CopyAsync(preceding + 1, target, token).ConfigureAwait(false)) is not { } entries)
            {
                // A snapshot has replaced them. This result makes DotNext send it.
                log.SetMatchIndex(progress, name, 0);
                node.BeginRound();
                return ResultOf(new RaftResponse(term, RaftVerdict.No), preceding);
            }

            // After this leadership the log may hold another leader's entries.
            token.ThrowIfCancellationRequested();
            SentEntry[] sent = [.. entries.Select(entry => new SentEntry(entry.Term, entry.Content))];
            var response = await SendAsync(
                progress, new RaftRequest.Append(term, preceding, precedingTerm, commitIndex, sent), token).ConfigureAwait(false);
            if (response.Verdict == RaftVerdict.No)
            {
                if (cursor.Backtrack(response) is not { } earlier)
                {
                    _isStalled = true;
                    return ResultOf(response, Math.Max(response.LastIndex, 0));
                }

                cursor = earlier;
                continue;
            }

            (cursor, var matchIndex) = cursor.Advance(sent.Length, response);
            log.SetMatchIndex(progress, name, matchIndex);
            if (cursor.IsComplete)
            {
                node.BeginRoundIfLater(target);
                if (log.LastCommittedEntryIndex > commitIndex)
                {
                    // More entries were committed in the meantime.
                    SendHeartbeat();
                }

                return ResultOf(response, target);
            }
        }
    }

    private async Task<Result<HeartbeatResult>> InstallAsync(ProgressTracker progress, StoredSnapshot snapshot, CancellationToken token)
    {
        var term = progress.RaftTerm;
        if (await ReadOrReplaceAsync(snapshot, token).ConfigureAwait(false) is not { } content)
        {
            return new() { Term = term, Value = HeartbeatResult.Rejected };
        }

        var response = await SendAsync(progress, new RaftRequest.Install(term, content), token).ConfigureAwait(false);
        if (response.Verdict == RaftVerdict.No)
        {
            _isStalled = true;
        }
        else
        {
            node.Log.SetMatchIndex(progress, name, AppendCursor.MatchIndexOfSnapshot(term, snapshot.Index, snapshot.Term));
            node.BeginRoundIfLater(snapshot.Index);
        }

        return new() { Term = response.RaftTerm, Value = ResultOf(response, snapshot.Index).Value.Result };
    }

    /// <returns>Null if the file is damaged or gone; the next round sends its replacement.</returns>
    private async Task<byte[]?> ReadOrReplaceAsync(StoredSnapshot snapshot, CancellationToken token)
    {
        try
        {
            return await snapshot.ReadAsync(token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            token.ThrowIfCancellationRequested();
            _isStalled = true;
            if (await node.Log.ReplaceSnapshotAsync(snapshot).ConfigureAwait(false))
            {
                logger.SnapshotRewritten(snapshot.Path, name, error.Message);
                node.BeginRound();
            }

            return null;
        }
    }

    /// <summary>
    /// Returns the response to a request, or <paramref name="skipped"/> if the follower is disconnected, busy or slow. That result counts
    /// for no commit, but lets DotNext continue with the others and move past these entries instead of reading them in every round.
    /// The follower rejects the next request that it gets, and is then sent what it lacks.
    /// </summary>
    private async Task<Result<T>> SendOrSkipAsync<T>(Func<Task<Result<T>>> send, Result<T> skipped, CancellationToken token)
    {
        // A skipped follower makes the round wait for all others, so a channel that was lost a moment ago gets time to reopen. Once a
        // majority has responded without it, waiting could only hold up a round that DotNext has not passed to another follower.
        if (link!.WaitUntilOpenAsync(token) is { IsCompleted: false } reopened && node.Log.Progress is { } progress)
        {
            var confirmed = progress.ConfirmAsync();
            node.SendHeartbeats();

            // A confirmation completes on a reader thread, which DotNext's round must not occupy.
            await Task.WhenAny(reopened, confirmed).ConfigureAwait(false);
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }

        if (!link.IsOpen || !_sending.IsCompleted)
        {
            return skipped;
        }

        var sending = send();
        _sending = sending;
        if (!await link.IsInTimeAsync(sending).ConfigureAwait(false))
        {
            BeginRoundAfterAsync(sending).Discard(logger);
            return skipped;
        }

        try
        {
            return await sending.ConfigureAwait(false);
        }
        catch (Exception error) when (error is IOException or TimeoutException or InvalidDataException)
        {
            // The channel has ended, or the response was rejected.
            return skipped;
        }
    }

    private async Task BeginRoundAfterAsync(Task sending)
    {
        await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.BeginRound();
    }

    private static Result<ReplicationStatus> ResultOf(RaftResponse response, long lastIndex) => new()
    {
        Term = response.RaftTerm,
        Value = new ReplicationStatus
        {
            LastIndex = lastIndex,
            Result = response.Verdict switch
            {
                RaftVerdict.Stored => HeartbeatResult.ReplicatedWithLeaderTerm,
                RaftVerdict.Yes => HeartbeatResult.Replicated,
                _ => HeartbeatResult.Rejected,
            },
        },
    };

    /// <exception cref="MemberUnavailableException">This member has failed, or no longer leads in that Raft term.</exception>
    private ProgressTracker ProgressIn(long term) => !node.HasFailed && node.Log.Progress is { } progress && progress.RaftTerm == term
        ? progress
        : throw new MemberUnavailableException(this, "This member no longer leads.");

    private async Task<RaftResponse> SendAsync(ProgressTracker progress, RaftRequest request, CancellationToken token)
    {
        _isStalled = true;
        await node.PrepareAsync(token).ConfigureAwait(false);
        var number = progress.NextRequest();
        TraceFirstRequest(progress.RaftTerm);
        var response = await link!.SendAsync(request, limit: null, token).ConfigureAwait(false);
        node.OnResponse(progress, name, number, response);
        _isStalled = false;
        return response;
    }
}
