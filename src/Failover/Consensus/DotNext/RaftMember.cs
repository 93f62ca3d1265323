using System.Net;
using System.Security.Cryptography;
using System.Text;
using DotNext.IO;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;

namespace Failover.Consensus;

/// <summary>One member as another sees it. DotNext speaks to it through this type, and how the messages travel is ours.</summary>
/// <param name="name">Its name.</param>
/// <param name="address">Its address, for messages of DotNext only.</param>
/// <param name="node">The member that this process is.</param>
/// <param name="link">The way to it; null for this process itself.</param>
internal sealed class RaftMember(string name, EndPoint address, RaftNode node, MemberLink? link) : IRaftClusterMember, IDisposable
{
    private IRaftClusterMember.ReplicationState _state;

    /// <summary>What this member was sent last, until it has answered.</summary>
    private Task _sending = Task.CompletedTask;

    /// <inheritdoc />
    event Action<ClusterMemberStatusChangedEventArgs>? IClusterMember.MemberStatusChanged
    {
        add { }
        remove { }
    }

    public string Name => name;

    /// <summary>Null for this process itself.</summary>
    public MemberLink? Link => link;

    /// <inheritdoc />
    public EndPoint EndPoint => address;

    /// <summary>Follows from the name: how a host writes the others' addresses is its own business (docs/design/raft.md).</summary>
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
        // The links belong to the log.
    }

    /// <summary>
    /// DotNext would like to campaign, and waits for an answer without a limit. One election is held for all members, and this member's own
    /// answer decides.
    /// </summary>
    public async Task<Result<PreVoteResult>> PreVoteAsync(long term, long lastLogIndex, long lastLogTerm, CancellationToken token)
    {
        var isElected = IsRemote || await node.ElectAsync(new Ballot(term + 1, lastLogIndex, lastLogTerm), token).ConfigureAwait(false);
        return new() { Term = term, Value = isElected ? PreVoteResult.Accepted : PreVoteResult.RejectedByLeader };
    }

    /// <summary>DotNext counts the votes. They were given before, for exactly this Raft term and log, or they do not count.</summary>
    public Task<Result<bool>> VoteAsync(long term, long lastLogIndex, long lastLogTerm, CancellationToken token) =>
        Task.FromResult(new Result<bool> { Term = term, Value = node.Won == new Ballot(term, lastLogIndex, lastLogTerm) });

    /// <inheritdoc />
    public Task<Result<ReplicationStatus>> AppendEntriesAsync<TEntry, TList>(
        long term, TList entries, long prevLogIndex, long prevLogTerm, long commitIndex, CancellationToken token)
        where TEntry : IRaftLogEntry
        where TList : IReadOnlyList<TEntry>
    {
        var batch = entries as IReadOnlyList<BinaryLogEntry> ?? [];
        return InTimeAsync(
            () => AppendAsync(term, batch, prevLogIndex, prevLogTerm, commitIndex, token),
            ResultOf(new RaftAnswer(term, RaftVerdict.Yes), prevLogIndex + batch.Count));
    }

    /// <inheritdoc />
    public async Task<Result<HeartbeatResult>> InstallSnapshotAsync(
        long term, IRaftLogEntry snapshot, long snapshotIndex, IDataTransferObject configuration, long configurationVersion, CancellationToken token)
    {
        var content = await snapshot.ToByteArrayAsync(token: token).ConfigureAwait(false);
        return await InTimeAsync(
            () => InstallAsync(term, content, snapshotIndex, token),
            new() { Term = term, Value = HeartbeatResult.Replicated }).ConfigureAwait(false);
    }

    private async Task<Result<ReplicationStatus>> AppendAsync(
        long term, IReadOnlyList<BinaryLogEntry> batch, long prevLogIndex, long prevLogTerm, long commitIndex, CancellationToken token)
    {
        var (log, followers) = (node.Log, FollowersIn(term));
        if (batch.Count == 0
            && followers.StoredBy(name) < prevLogIndex
            && await log.CopyAsync(prevLogIndex, prevLogIndex, token).ConfigureAwait(false) is [_] first)
        {
            // Such as the first entry of a leadership. DotNext would send it only when it has heard that the other lacks it.
            (batch, prevLogIndex) = (first, prevLogIndex - 1);
            prevLogTerm = await log.ReadTermAsync(prevLogIndex).ConfigureAwait(false);
        }

        while (true)
        {
            SentEntry[] sent = [.. batch.Select(entry => new SentEntry(entry.Term, entry.Content))];
            var answer = await AskAsync(
                followers, new RaftRequest.Append(term, prevLogIndex, prevLogTerm, commitIndex, sent), token).ConfigureAwait(false);
            if (answer.Verdict != RaftVerdict.No)
            {
                var stored = prevLogIndex + batch.Count;
                if (batch.Count == 0)
                {
                    // What it had, it has. Were that not said, DotNext would wait for the answers of all others.
                    answer = answer with { Verdict = RaftVerdict.Stored };
                }
                else
                {
                    log.Stored(followers, name, answer.Verdict == RaftVerdict.Stored ? stored : 0);
                }

                node.BeginRoundIfLater(stored);
                if (log.LastCommittedEntryIndex > commitIndex)
                {
                    // The others had committed it without this one, which has not heard of it.
                    node.Beat(this);
                }

                return ResultOf(answer, stored);
            }

            // It may lack earlier entries, and in a new Raft term usually does. DotNext would send them in the next round.
            var last = Math.Min(prevLogIndex - 1, answer.LastIndex);
            var earlier = answer.RaftTerm > term || last < 0 ? null : await log.CopyAsync(last + 1, prevLogIndex, token).ConfigureAwait(false);
            if (earlier?.Count != prevLogIndex - last)
            {
                // They are too many to be sent at once, or a snapshot has replaced them.
                log.Stored(followers, name, 0);
                node.BeginRoundIfLater(last);
                return ResultOf(answer, answer.LastIndex);
            }

            batch = [.. earlier, .. batch];
            (prevLogIndex, prevLogTerm) = (last, await log.ReadTermAsync(last).ConfigureAwait(false));
        }
    }

    private async Task<Result<HeartbeatResult>> InstallAsync(long term, byte[] content, long snapshotIndex, CancellationToken token)
    {
        var followers = FollowersIn(term);
        var answer = await AskAsync(followers, new RaftRequest.Install(term, content), token).ConfigureAwait(false);
        node.Log.Stored(followers, name, answer.Verdict == RaftVerdict.Stored ? snapshotIndex : 0);
        node.BeginRoundIfLater(snapshotIndex);
        return new() { Term = answer.RaftTerm, Value = ResultOf(answer, snapshotIndex).Value.Result };
    }

    /// <summary>
    /// Returns what came of sending something. A disk may take its time, and DotNext begins no round while it may need an answer for the one
    /// before. So it gets one after a while that lets it go on with the others, and counts for no commit.
    /// </summary>
    private async Task<Result<T>> InTimeAsync<T>(Func<Task<Result<T>>> send, Result<T> meanwhile)
    {
        if (!_sending.IsCompleted)
        {
            return meanwhile;
        }

        var sending = send();
        _sending = sending;
        if (await link!.IsInTimeAsync(sending).ConfigureAwait(false))
        {
            return await sending.ConfigureAwait(false);
        }

        _ = BeginRoundAfterAsync(sending);
        return meanwhile;
    }

    private async Task BeginRoundAfterAsync(Task sending)
    {
        await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        node.TryBeginRound();
    }

    private static Result<ReplicationStatus> ResultOf(RaftAnswer answer, long lastIndex) => new()
    {
        Term = answer.RaftTerm,
        Value = new ReplicationStatus
        {
            LastIndex = lastIndex,
            Result = answer.Verdict switch
            {
                RaftVerdict.Stored => HeartbeatResult.ReplicatedWithLeaderTerm,
                RaftVerdict.Yes => HeartbeatResult.Replicated,
                _ => HeartbeatResult.Rejected,
            },
        },
    };

    /// <exception cref="MemberUnavailableException">This member no longer leads in that Raft term.</exception>
    private Followers FollowersIn(long term) => node.Log.Followers is { } followers && followers.RaftTerm == term
        ? followers
        : throw new MemberUnavailableException(this, "Another member leads.");

    private async Task<RaftAnswer> AskAsync(Followers followers, RaftRequest request, CancellationToken token)
    {
        try
        {
            // A leader steps down when a majority is unavailable in one round, so that must mean more than a channel that is being opened.
            await link!.WaitUntilOpenAsync(token).ConfigureAwait(false);
            await node.PrepareAsync(token).ConfigureAwait(false);
            var question = followers.NextQuestion();
            var answer = await link.AskAsync(request, limit: null, token).ConfigureAwait(false);
            node.Answered(followers, name, question, answer);
            return answer;
        }
        catch (Exception error) when (!token.IsCancellationRequested)
        {
            throw new MemberUnavailableException(this, error.Message, error);
        }
    }
}
