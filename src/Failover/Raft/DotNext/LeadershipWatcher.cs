using System.Threading.Channels;
using DotNext.Net.Cluster.Consensus.Raft;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Converts DotNext's leader notifications into ordered observer events.</summary>
internal sealed class LeadershipWatcher : IAsyncDisposable
{
    private readonly RaftNode _node;
    private readonly IReplicatedLogObserver _observer;
    private readonly string _self;
    private readonly ILogger _logger;
    private readonly Channel<Notice> _notices = Channel.CreateUnbounded<Notice>(new UnboundedChannelOptions { SingleReader = true });
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _loop;
    private volatile RaftLeadership? _held;
    private volatile SeenLeader? _seen;
    private string? _coordinator;
    private long _changes;

    public LeadershipWatcher(RaftNode node, string self, IReplicatedLogObserver observer, FatalError failure, ILogger logger)
    {
        _logger = logger;
        _node = node;
        _observer = observer;
        _self = self;
        _node.LeaderChanged += OnLeaderChanged;
        _loop = RunAsync(failure);
    }

    /// <summary>This member's announced leadership, or null. Check its token, because it may have just ended.</summary>
    public RaftLeadership? Held => _held;

    /// <summary>Returns the Raft term of the last known leader if that was the given member; otherwise null.</summary>
    public long? RaftTermOf(string member) => _seen is { } seen && seen.Name == member ? seen.RaftTerm : null;

    /// <summary>Completes when the observer has been notified of all changes that preceded this call.</summary>
    public Task SettleAsync()
    {
        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return _notices.Writer.TryWrite(new Notice.Settle(completion)) ? completion.Task : Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        _node.LeaderChanged -= OnLeaderChanged;
        await _stopping.CancelAsync().ConfigureAwait(false);
        _notices.Writer.TryComplete();
        await _loop.ConfigureAwait(false);
        if (_held is { } held)
        {
            End(held.RaftTerm);
        }

        _stopping.Dispose();
    }

    // DotNext calls this under the lock that every change of the Raft term takes. So the term read here is the leader's, and this must
    // return at once.
    private void OnLeaderChanged(RaftCluster<RaftMember> node, RaftMember? leader)
    {
        var change = Interlocked.Increment(ref _changes);
        var isSelf = leader is { IsRemote: false };
        if (leader is not null)
        {
            _seen = new SeenLeader(leader.Name, node.AuditTrail.Term);
        }

        _notices.Writer.TryWrite(new Notice.LeaderSeen(change, leader?.Name, isSelf ? node.AuditTrail.Term : null));
    }

    private async Task RunAsync(FatalError failure)
    {
        await foreach (var notice in _notices.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            try
            {
                Handle(notice);
            }
            catch (Exception error)
            {
                // The loop continues, because the shutdown that follows waits for it.
                failure.Report(error);
            }
        }
    }

    private void Handle(Notice notice)
    {
        switch (notice)
        {
            case Notice.LeaderSeen seen:
                Announce(seen.Leader);
                if (seen.OwnTerm is { } term)
                {
                    _ = AwaitReadinessAsync(seen.Change, term);
                }

                break;
            case Notice.Ready ready when ready.Change == Interlocked.Read(ref _changes) && !ready.Held.Ended.IsCancellationRequested:
                Begin(ready.Held);
                break;
            case Notice.Ended ended when _held?.RaftTerm == ended.RaftTerm:
                End(ended.RaftTerm);
                break;
            case Notice.Settle settle:
                settle.Completion.TrySetResult();
                break;
        }
    }

    // Completes when DotNext has applied everything up to the first entry of this leadership.
    private async Task AwaitReadinessAsync(long change, long raftTerm)
    {
        try
        {
            var ended = await _node.WaitForLeadershipAsync(_stopping.Token).ConfigureAwait(false);
            _notices.Writer.TryWrite(new Notice.Ready(change, new RaftLeadership(raftTerm, ended)));
        }
        catch (Exception error)
        {
            // The leadership or the node has ended, which LeaderChanged or the health check reports.
            _logger.LogIfUnexpected(error);
        }
    }

    private void Begin(RaftLeadership held)
    {
        _held = held;
        Announce(_self);
        _observer.OnBecameCoordinator(held.RaftTerm);
        held.Ended.UnsafeRegister(_ => _notices.Writer.TryWrite(new Notice.Ended(held.RaftTerm)), null);
    }

    private void End(long raftTerm)
    {
        _held = null;
        _observer.OnCeasedCoordinator(raftTerm);
        if (_coordinator == _self)
        {
            // DotNext keeps reporting the old leader until it learns of a new one.
            Announce(null);
        }
    }

    private void Announce(string? coordinator)
    {
        if (_coordinator != coordinator)
        {
            _coordinator = coordinator;
            _observer.OnCoordinatorChanged(coordinator);
        }
    }

    private sealed record SeenLeader(string Name, long RaftTerm);

    private abstract record Notice
    {
        public sealed record LeaderSeen(long Change, string? Leader, long? OwnTerm) : Notice;

        public sealed record Ready(long Change, RaftLeadership Held) : Notice;

        public sealed record Ended(long RaftTerm) : Notice;

        public sealed record Settle(TaskCompletionSource Completion) : Notice;
    }
}
