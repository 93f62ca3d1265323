using DotNext.Net.Cluster;
using Failover.Diagnostics;

namespace Failover.Consensus;

/// <summary>
/// The Raft term and the vote of this member. DotNext changes them in memory; before anything leaves this process, and before an entry counts
/// as durable, <see cref="KeepAsync"/> has them on disk, with one flush for all that changed (rule 10).
/// </summary>
/// <remarks>
/// Copies for earlier releases, and the mark by which others know this directory (docs/design/storage.md), are written later, and nothing waits for
/// them. What a crash leaves half copied is completed at the next start. Thread-safe; the usual case, nothing changed, costs a comparison.
/// </remarks>
internal sealed class Promises : IAsyncDisposable
{
    private readonly DataDirectory _directory;
    private readonly Action<Exception> _fail;
    private readonly PromiseFile _file;
    private readonly SemaphoreSlim _turn = new(1, 1);
    private volatile State _state;
    private volatile State _kept;
    private Task _copying = Task.CompletedTask;

    /// <param name="directory">Where they are kept.</param>
    /// <param name="fail">Receives each failure to write: nothing more may be sent.</param>
    public Promises(DataDirectory directory, Action<Exception> fail)
    {
        _directory = directory;
        _fail = fail;
        _file = directory.OpenPromises();
        _state = _kept = State.Of(directory.Promised);
    }

    public long RaftTerm => _state.RaftTerm;

    /// <summary>Knows how long a flush takes.</summary>
    public WriteClock Clock { get; } = new(TimeProvider.System);

    /// <summary>Whether everything that was promised is on disk.</summary>
    public bool AreKept => _state == _kept;

    /// <summary>Whether this member may vote for that one in its present Raft term.</summary>
    public bool MayVoteFor(in ClusterMemberId member) => _state.Vote is not { } vote || vote == member;

    /// <summary>Whether this member has voted for that one in its present Raft term.</summary>
    public bool HasVotedFor(in ClusterMemberId member) => _state.Vote == member;

    /// <summary>DotNext calls this, and the others, under its own lock.</summary>
    public long Increment(ClusterMemberId vote) => (_state = new State(_state.RaftTerm + 1, vote)).RaftTerm;

    public void Raise(long raftTerm, bool forgetVote) => _state = new State(raftTerm, forgetVote ? null : _state.Vote);

    public void Vote(ClusterMemberId member) => _state = _state with { Vote = member };

    /// <summary>Finds out how slow this disk is: the first vote has to know.</summary>
    public async ValueTask MeasureAsync()
    {
        await WriteAsync(_kept).ConfigureAwait(false);
        await WriteAsync(_kept).ConfigureAwait(false);
    }

    /// <summary>Returns when what this member promises now is on disk.</summary>
    /// <exception cref="IOException">It could not be written; nothing more may be sent.</exception>
    public ValueTask KeepAsync(CancellationToken token) => AreKept ? ValueTask.CompletedTask : new ValueTask(WriteChangedAsync(token));

    /// <summary>Completes the copies. DotNext's log has closed by then.</summary>
    public async ValueTask DisposeAsync()
    {
        await _copying.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _directory.CopyPromise(_kept.ToPromise());
        _file.Dispose();
        _turn.Dispose();
    }

    private async Task WriteChangedAsync(CancellationToken token)
    {
        await _turn.WaitAsync(token).ConfigureAwait(false);
        try
        {
            var state = _state;
            if (state == _kept)
            {
                return;
            }

            Failpoints.Reach(Failpoint.PromiseNotWritten);
            await WriteAsync(state).ConfigureAwait(false);
            Failpoints.Reach(Failpoint.PromiseWritten);
            _kept = state;
            if (_copying.IsCompleted)
            {
                _copying = Task.Run(CopyAsync, CancellationToken.None);
            }
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            _fail(error);
            throw;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async ValueTask WriteAsync(State state)
    {
        using var watched = _directory.Disk.Begin();
        await Clock.MeasureAsync(() => _file.WriteAsync(state.ToPromise())).ConfigureAwait(false);
    }

    private async Task CopyAsync()
    {
        try
        {
            for (State? copied = null; copied != _kept;)
            {
                copied = _kept;
                var (raftTerm, vote) = copied.ToPromise();
                _directory.Keep(record => record with { RaftTerm = raftTerm, Vote = vote });
                _directory.CopyPromise(copied.ToPromise());
                await Task.Yield();
            }
        }
        catch (Exception error)
        {
            _fail(error);
        }
    }

    private sealed record State(long RaftTerm, ClusterMemberId? Vote)
    {
        public static State Of(Promise promise) =>
            new(promise.RaftTerm, promise.Vote is { } vote ? new ClusterMemberId(Convert.FromHexString(vote)) : null);

        public Promise ToPromise()
        {
            if (Vote is not { } vote)
            {
                return new Promise(RaftTerm, null);
            }

            var bytes = new byte[ClusterMemberId.Size];
            vote.Format(bytes);
            return new Promise(RaftTerm, Convert.ToHexString(bytes));
        }
    }
}
