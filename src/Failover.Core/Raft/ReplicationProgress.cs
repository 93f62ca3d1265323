using Failover.Sessions;

namespace Failover.Raft;

/// <summary>
/// Tracks what followers have acknowledged during one leadership: their match indexes, and that they knew of no later Raft term. The
/// majority's acknowledgements limit what may be committed, because DotNext 6.12 miscounts majorities of more than two
/// (docs/design/raft.md). They also confirm that this member still leads (safety rule 2).
/// </summary>
internal sealed class ReplicationProgress(VoterSet voters, long raftTerm, TimeSpan start)
{
    private readonly Dictionary<string, long> _matchIndexes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _acknowledgedRequests = new(StringComparer.Ordinal);
    private long _confirmedRequest;
    private long _allowedCommitIndex;
    private TimeSpan _countedAt = start;
    private TimeSpan _countedSilence;

    /// <summary>The highest index that DotNext has tried to commit.</summary>
    public long RequestedCommitIndex { get; private set; }

    /// <summary>When a majority last confirmed that it knew of no later Raft term.</summary>
    public TimeSpan ConfirmedAt { get; private set; } = start;

    public long LastRequest { get; private set; }

    /// <summary>
    /// Returns for how long a majority has left heartbeats unanswered. Call it before each heartbeat. At most two intervals count per call,
    /// because a process that was paused has sent nothing that the followers could have responded to.
    /// </summary>
    public TimeSpan CountSilence(TimeSpan now, TimeSpan heartbeatInterval)
    {
        var step = Math.Min((now - _countedAt).Ticks, 2 * heartbeatInterval.Ticks);
        _countedAt = now;
        return _countedSilence = new TimeSpan(Math.Min((now - ConfirmedAt).Ticks, _countedSilence.Ticks + step));
    }

    /// <summary>Returns an increasing sequence number for a request that is about to be sent.</summary>
    public long NextRequest() => ++LastRequest;

    /// <summary>Whether a majority has responded to a request that was sent after the given one.</summary>
    public bool IsConfirmedAfter(long request) => request < _confirmedRequest;

    /// <summary>Returns a member's match index if that entry is from this Raft term; otherwise 0.</summary>
    public long MatchIndexOf(string member) => _matchIndexes.GetValueOrDefault(member);

    /// <summary>Creates a heartbeat, whose commit index never exceeds what the follower is known to have stored.</summary>
    public RaftRequest.Append HeartbeatFor(string member, long commitIndex)
    {
        var match = MatchIndexOf(member);
        return new RaftRequest.Append(raftTerm, match, match == 0 ? 0 : raftTerm, Math.Min(match, commitIndex), []);
    }

    /// <summary>Counts a response as a confirmation. Returns false if it has a later Raft term, which ends the leadership.</summary>
    public bool OnResponse(string member, long request, RaftResponse response, TimeSpan now)
    {
        if (response.RaftTerm > raftTerm)
        {
            return false;
        }

        _acknowledgedRequests[member] = Math.Max(request, _acknowledgedRequests.GetValueOrDefault(member));
        var confirmed = voters.ReachedByQuorum(other => _acknowledgedRequests.GetValueOrDefault(other));
        if (confirmed > _confirmedRequest)
        {
            (_confirmedRequest, ConfirmedAt) = (confirmed, now);
        }

        return true;
    }

    /// <summary>Records a match index, an entry of this Raft term or 0. Returns whether a commit that was held back can advance.</summary>
    public bool SetMatchIndex(string member, long index)
    {
        _matchIndexes[member] = index;
        return Math.Min(RequestedCommitIndex, StoredByQuorum()) > _allowedCommitIndex;
    }

    /// <summary>Caps DotNext's commit index at what a majority has stored. The rest waits for <see cref="SetMatchIndex"/>.</summary>
    public long LimitCommit(long requested)
    {
        RequestedCommitIndex = Math.Max(RequestedCommitIndex, requested);
        _allowedCommitIndex = Math.Max(_allowedCommitIndex, Math.Min(requested, StoredByQuorum()));
        return Math.Min(requested, _allowedCommitIndex);
    }

    private long StoredByQuorum() => voters.ReachedByQuorum(MatchIndexOf);
}
