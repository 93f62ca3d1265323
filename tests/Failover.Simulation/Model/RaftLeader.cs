using Failover.Raft;

namespace Failover.Simulation.Model;

/// <summary>
/// One Raft leadership: replicates as the product's <c>RaftMember</c> does. It always tries to commit the whole log, which is worse than
/// DotNext's miscount, so that only <see cref="ReplicationProgress.LimitCommit"/> keeps a commit safe.
/// </summary>
internal sealed class RaftLeader(RaftGroup group, RaftNode node)
{
    private const long ConfirmationTimeout = 300_000;

    /// <summary>How many entries the log keeps before its snapshot.</summary>
    private const int SnapshotLag = 6;

    private readonly long _term = node.Term;
    private readonly ReplicationProgress _progress = new(node.Voters, node.Term, node.Now);
    private readonly Follower[] _followers = [.. node.Voters.Others.Select(name => new Follower(name) { SentIndex = node.Log.LastIndex })];
    private readonly SortedDictionary<long, Action<bool>> _proposals = [];
    private readonly List<(long Request, TimeSpan At, Action<bool> Done)> _unconfirmed = [];
    private readonly List<(long Index, Action<bool> Done)> _confirmed = [];
    private bool _isAnnounced;

    public TimeSpan TimeSinceQuorum => node.Now - _progress.ConfirmedAt;

    private RaftStore Log => node.Log;

    private bool IsCurrent => node.Leads(this);

    /// <inheritdoc cref="ReplicationProgress.CountSilence"/>
    public TimeSpan CountSilence() => _progress.CountSilence(node.Now, Timing.Default.HeartbeatInterval);

    /// <summary>Appends the empty entry with which a leadership begins.</summary>
    public void Begin()
    {
        if (IsCurrent)
        {
            Append(null);
        }
    }

    public void Propose(byte[] payload, Action<bool> done)
    {
        var index = Log.LastIndex + 1;
        _proposals[index] = done;
        group.Scheduler.After(group.ProposalTimeout, () =>
        {
            if (IsCurrent && _proposals.Remove(index))
            {
                group.Coverage.Mark("proposal timed out");
                done(false);
            }
        });
        Append(payload);
    }

    public void Confirm(Action<bool> done)
    {
        if (node.Voters.Quorum == 1)
        {
            node.After(1, () => OnConfirmed(done));
            return;
        }

        _unconfirmed.Add((_progress.LastRequest, node.Now, done));
        group.Scheduler.After(ConfirmationTimeout, () =>
        {
            if (IsCurrent && _unconfirmed.RemoveAll(waiting => waiting.Done == done) > 0)
            {
                group.Coverage.Mark("barrier not passed");
                done(false);
            }
        });
        SendHeartbeats();
    }

    public void SendHeartbeats() => Array.ForEach(_followers, SendHeartbeat);

    public void OnApplied(long index, RaftEntry entry)
    {
        if (_proposals.Remove(index, out var done))
        {
            done(true);
        }

        if (IsCurrent && !_isAnnounced && entry.Term == _term)
        {
            _isAnnounced = true;
            node.Process?.BecameCoordinator(_term);
        }

        CompleteConfirmations();
    }

    public void FailPending()
    {
        Action<bool>[] waiting = [.. _proposals.Values, .. _unconfirmed.Select(each => each.Done), .. _confirmed.Select(each => each.Done)];
        _proposals.Clear();
        _unconfirmed.Clear();
        _confirmed.Clear();
        Array.ForEach(waiting, done => done(false));
    }

    private void Append(byte[]? payload)
    {
        Log.Add(new RaftEntry(_term, payload));
        Array.ForEach(_followers, Replicate);
        Commit(Log.LastIndex);
    }

    private void Commit(long requested)
    {
        var index = _progress.LimitCommit(requested);
        if (index > Log.CommitIndex)
        {
            group.Invariants.OnLeaderCommits(node, index);
            var inherited = Log.Between(Log.CommitIndex, index).Count(entry => entry.Term != _term && entry.Payload is not null);
            group.Coverage.Mark("entries committed in a later Raft term", inherited);
            Log.Commit(index);
            SendHeartbeats();
        }
    }

    private void SetMatchIndex(Follower follower, long index)
    {
        if (_progress.SetMatchIndex(follower.Name, index))
        {
            Commit(_progress.RequestedCommitIndex);
        }
    }

    private void SendHeartbeat(Follower follower)
    {
        if (node.IsStarved)
        {
            return;
        }

        var (number, request) = (_progress.NextRequest(), _progress.HeartbeatFor(follower.Name, Log.CommitIndex));
        node.Send(follower.Name, (other, respond) => other.OnHeartbeat(node.Name, request, respond), response =>
        {
            if (OnResponse(follower, number, response))
            {
                if (response.Verdict == RaftVerdict.No)
                {
                    SetMatchIndex(follower, 0);
                }

                Replicate(follower);
            }
        });
    }

    /// <summary>DotNext's round for one follower. One that is busy or down is skipped, and later rejects a request.</summary>
    private void Replicate(Follower follower)
    {
        var preceding = follower.SentIndex;
        follower.SentIndex = Log.LastIndex;
        if (!follower.IsBusy && _progress.MatchIndexOf(follower.Name) < Log.LastIndex && group.Find(follower.Name)?.Process is not null)
        {
            SendEntries(follower, AppendCursor.Start(_term, preceding, Log.LastIndex));
        }
    }

    private void SendEntries(Follower follower, AppendCursor cursor)
    {
        var preceding = cursor.PrecedingIndex;
        if (Log.Snapshot is { } snapshot && preceding + SnapshotLag < snapshot.Index)
        {
            SendSnapshot(follower, snapshot.Index, snapshot.State);
            return;
        }

        SentEntry[] entries =
            [.. Log.Between(preceding, cursor.TargetIndex).Take(group.MaxEntriesPerRequest).Select(entry => entry.ToSent())];
        var request = new RaftRequest.Append(_term, preceding, Log.TermAt(preceding), Log.CommitIndex, entries);
        Send(follower, other => other.OnAppend(node.Name, request), response =>
        {
            if (response.Verdict == RaftVerdict.No)
            {
                if (cursor.Backtrack(response) is { } earlier)
                {
                    SendEntries(follower, earlier);
                }

                return;
            }

            var (next, matchIndex) = cursor.Advance(entries.Length, response);
            SetMatchIndex(follower, matchIndex);
            if (!next.IsComplete)
            {
                group.Coverage.Mark("response for a part of the log");
                SendEntries(follower, next);
                return;
            }

            Replicate(follower);
            if (Log.CommitIndex > request.CommitIndex)
            {
                SendHeartbeat(follower);
            }
        });
    }

    private void SendSnapshot(Follower follower, long index, byte[] state)
    {
        RaftEntry[] entries = [.. Log.Between(0, index)];
        Send(follower, other => other.OnInstall(node.Name, _term, entries, state), _ =>
        {
            SetMatchIndex(follower, AppendCursor.MatchIndexOfSnapshot(_term, index, Log.TermAt(index)));
            follower.SentIndex = index;
            Replicate(follower);
        });
    }

    /// <summary>Sends a follower's only pending request, and begins another round if it times out.</summary>
    private void Send(Follower follower, Func<RaftNode, RaftResponse> handle, Action<RaftResponse> onResponse)
    {
        var number = _progress.NextRequest();
        follower.IsBusy = true;
        node.Send(follower.Name, node.Timeouts.Response, (other, respond) => respond(handle(other)), received =>
        {
            // The follower stays busy meanwhile, because a confirmation may make the coordinator propose.
            var isAccepted = received is { } response && OnResponse(follower, number, response);
            follower.IsBusy = false;
            if (isAccepted)
            {
                onResponse(received!.Value);
            }
            else if (IsCurrent)
            {
                Replicate(follower);
            }
        });
    }

    /// <returns>Whether the leadership continues.</returns>
    private bool OnResponse(Follower follower, long number, RaftResponse response)
    {
        if (!IsCurrent)
        {
            return false;
        }

        if (!_progress.OnResponse(follower.Name, number, response, node.Now))
        {
            group.Coverage.Mark("Raft leader deposed by a higher term");
            node.ResignNow();
            node.Adopt(response.RaftTerm);
            return false;
        }

        while (IsCurrent && _unconfirmed is [var first, ..] && _progress.IsConfirmedAfter(first.Request))
        {
            _unconfirmed.RemoveAt(0);
            group.Invariants.OnConfirmed(node, first.At);
            OnConfirmed(first.Done);
        }

        return IsCurrent;
    }

    /// <summary>A confirmation completes when this member has applied everything that it may have reported as committed.</summary>
    private void OnConfirmed(Action<bool> done)
    {
        _confirmed.Add((Log.CommitIndex, done));
        CompleteConfirmations();
    }

    private void CompleteConfirmations()
    {
        while (IsCurrent && _confirmed is [var first, ..] && first.Index <= Log.AppliedIndex)
        {
            _confirmed.RemoveAt(0);
            first.Done(true);
        }
    }

    private sealed class Follower(string name)
    {
        public string Name => name;

        /// <summary>The last entry that DotNext considers sent.</summary>
        public long SentIndex { get; set; }

        public bool IsBusy { get; set; }
    }
}
