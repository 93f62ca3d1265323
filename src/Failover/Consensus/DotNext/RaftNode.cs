using DotNext.IO.Log;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Consensus;

/// <summary>
/// This member in Raft. DotNext keeps the rules; who campaigns, and when, is decided here. DotNext's own timer is short and runs out once:
/// then it asks for pre-votes, and waits until <see cref="Candidacy.ElectAsync"/> returns. So a campaign can begin at any moment.
/// </summary>
internal sealed class RaftNode : RaftCluster<RaftMember>
{
    private readonly Roster _roster;
    private readonly ElectionClock _clock;
    private readonly RaftTermGuard _terms;
    private readonly FatalError _failure;
    private readonly Func<bool> _mayCampaign;
    private readonly Dictionary<string, RaftMember> _members = new(StringComparer.Ordinal);
    private readonly TimeProvider _time;

    /// <param name="roster">The members.</param>
    /// <param name="links">The channels to the other voters.</param>
    /// <param name="clock">Says when this one campaigns.</param>
    /// <param name="terms">Refuses Raft terms that are far ahead.</param>
    /// <param name="failure">After it this member sends nothing.</param>
    /// <param name="mayCampaign">See <see cref="MayCampaign"/>.</param>
    /// <param name="logger">Receives DotNext's warnings and errors.</param>
    /// <param name="time">Measures how long a majority has been silent.</param>
    public RaftNode(
        Roster roster,
        IReadOnlyCollection<MemberLink> links,
        ElectionClock clock,
        RaftTermGuard terms,
        FatalError failure,
        Func<bool> mayCampaign,
        ILogger logger,
        TimeProvider time)
        : base(new NodeConfiguration(roster.Members.Length))
    {
        _roster = roster;
        _clock = clock;
        _terms = terms;
        _failure = failure;
        _mayCampaign = mayCampaign;
        _time = time;
        Logger = new DotNextLogger(logger, () => Leads, time, LifecycleToken);
        IdleRounds = new IdleRounds(() => Log.IsCommitted && !Others.Any(member => member.NeedsRound), time);
        Candidacy = new Candidacy(this, roster, clock, new VoteCollector(roster, links, clock, terms), time);
        Candidacy.Ended += () => Turned?.Invoke();
        LeaderChanged += OnLeaderChanged;
    }

    /// <summary>The leader has changed, or a campaign has ended. DotNext's lock may be held, so handlers must return at once.</summary>
    public event Action? Turned;

    public DurableLog Log => (DurableLog)AuditTrail;

    public Candidacy Candidacy { get; }

    public IdleRounds IdleRounds { get; }

    /// <summary>Whether this member has failed, and sends nothing more.</summary>
    public bool HasFailed => _failure.HasOccurred;

    /// <summary>Whether this member may coordinate: it has the history with which its cluster begins, and others can reach it.</summary>
    public bool MayCampaign => _mayCampaign();

    /// <summary>Whether this member leads, or is about to: its first entry may not be committed yet.</summary>
    /// <remarks>DotNext names a leader that has given up until it hears of the next one.</remarks>
    public bool Leads => Leader is { IsRemote: false } && Log.Followers is { Ended.IsCancellationRequested: false };

    /// <summary>Whether a leader was heard lately, or this member is one that others answer.</summary>
    public bool HearsLeader => Leads && Log.Followers is { } followers ? !_clock.IsTooLong(followers.Unproved) : _clock.HearsLeader;

    /// <inheritdoc />
    protected override ILogger Logger { get; }

    private IEnumerable<RaftMember> Others => _members.Values.Where(member => member.IsRemote);

    /// <summary>Takes part in the cluster, with these members from the start.</summary>
    public async Task JoinAsync(IEnumerable<RaftMember> members, CancellationToken token)
    {
        await using (var change = await ChangeConfigurationAsync(token).ConfigureAwait(false))
        {
            foreach (var member in members)
            {
                _members.Add(member.Name, member);
                change.MarkAsAdded(member);
            }
        }

        await StartAsync(token).ConfigureAwait(false);
        StartFollowing();
    }

    /// <summary>It is this member's turn to campaign.</summary>
    public void Campaign() => Candidacy.Turn.Begin();

    /// <summary>
    /// Answers a heartbeat of the leader that this member follows; null for everything else. Neither a disk that takes its time nor DotNext's
    /// lock delays it.
    /// </summary>
    public RaftAnswer? TryAnswer(string sender, RaftRequest request)
    {
        if (request is not RaftRequest.Append { Entries.Count: 0 } beat
            || beat.RaftTerm != Log.RaftTerm
            || beat.PrecedingIndex > Log.LastEntryIndex
            || Leader?.Name != sender
            || !Log.ArePromisesKept
            || _failure.HasOccurred)
        {
            return null;
        }

        Heard(beat.RaftTerm);
        return new RaftAnswer(beat.RaftTerm, RaftVerdict.Yes);
    }

    /// <summary>Whether DotNext has to see a heartbeat, because it says that more is committed.</summary>
    public bool IsNews(RaftRequest request) => request is RaftRequest.Append append && append.CommitIndex > Log.LastCommittedEntryIndex;

    /// <summary>Answers another member, once everything that the answer promises is on disk.</summary>
    /// <exception cref="InvalidDataException">Its Raft term is refused, or what it sent is damaged.</exception>
    /// <exception cref="IOException">This member has failed, and says nothing more.</exception>
    public async Task<RaftAnswer> AnswerAsync(string sender, RaftRequest request)
    {
        _terms.Check(sender, request.RaftTerm);
        var member = _members[sender];
        var answer = request switch
        {
            RaftRequest.Vote vote => await OnVoteAsync(member, vote).ConfigureAwait(false),
            RaftRequest.Append append => await OnAppendAsync(member, append).ConfigureAwait(false),
            RaftRequest.Install install => await OnInstallAsync(member, install).ConfigureAwait(false),
            _ => throw new InvalidDataException("a Raft message makes no sense"),
        };
        await PrepareAsync(LifecycleToken).ConfigureAwait(false);
        return answer;
    }

    /// <summary>Returns when this member may say something, because what it has promised is on disk.</summary>
    /// <exception cref="IOException">It must not.</exception>
    public ValueTask PrepareAsync(CancellationToken token) => _failure.Error is { } error
        ? throw new IOException("This member has failed, and sends nothing.", error)
        : Log.KeepPromisesAsync(token);

    /// <summary>Sends a heartbeat to all others, if this member leads. Does not wait.</summary>
    public void Beat()
    {
        foreach (var member in Others)
        {
            member.Beat();
        }
    }

    /// <summary>Records a response as proof of this leadership, or ends the leadership if it has a later Raft term.</summary>
    /// <returns>Whether the leadership continues.</returns>
    /// <exception cref="InvalidDataException">Its Raft term is rejected.</exception>
    public bool Answered(Followers followers, string member, long question, RaftAnswer answer)
    {
        _terms.Check(member, answer.RaftTerm);
        if (answer.RaftTerm > followers.RaftTerm)
        {
            // DotNext never sees a heartbeat's response, and discards every response that arrives after a majority.
            _ = Task.Run(() => StepDownAsync(followers, answer.RaftTerm));
            return false;
        }

        followers.Answered(member, question);
        return true;
    }

    /// <summary>Begins a round of replication if this member leads, without waiting for it.</summary>
    public void BeginRound()
    {
        RequestNextRound();
        IdleRounds.Release();
    }

    /// <summary>Lets the next round begin as soon as the current one has ended.</summary>
    public void RequestNextRound()
    {
        if (Leads)
        {
            _ = ObserveAsync(ForceReplicationAsync());
        }

        static async Task ObserveAsync(ValueTask round)
        {
            try
            {
                await round.ConfigureAwait(false);
            }
            catch (Exception)
            {
                // The leadership has ended.
            }
        }
    }

    /// <summary>Begins a round if the log goes on after that entry.</summary>
    public void BeginRoundIfLater(long index)
    {
        if (index < Log.LastEntryIndex)
        {
            BeginRound();
        }
    }

    /// <summary>
    /// Gives up the leadership if this member holds it, and lets every other member campaign first. Unlike DotNext's public method it never
    /// asks another member to.
    /// </summary>
    public async ValueTask<bool> ResignLocallyAsync(CancellationToken token)
    {
        _clock.Resigned();
        Candidacy.Turn.End();
        return await ResignAsync(token).ConfigureAwait(false);
    }

    /// <summary>Adopts a later Raft term. False if DotNext ignored it, as it does for a moment after a leader's message or round.</summary>
    public async ValueTask<bool> TryAdoptTermAsync(long raftTerm)
    {
        if (raftTerm > Log.RaftTerm)
        {
            // A request with an empty log gets no vote, but DotNext adopts the Raft term under its own lock.
            await RequestVoteAsync(RaftMember.IdOf(_roster.Self), new Ballot(raftTerm, 0, 0)).ConfigureAwait(false);
        }

        return raftTerm <= Log.RaftTerm;
    }

    private static RaftVerdict VerdictOf(HeartbeatResult result) => result switch
    {
        HeartbeatResult.ReplicatedWithLeaderTerm => RaftVerdict.Stored,
        HeartbeatResult.Replicated => RaftVerdict.Yes,
        _ => RaftVerdict.No,
    };

    /// <summary>
    /// DotNext would discard a campaign that it had requested before its timer restarted, so that wait is interrupted. No other wait may
    /// be: DotNext would take that for a failed election, and forget its leader.
    /// </summary>
    private static void OnTimerRestarted(TaskCompletionSource<bool> earlierWait) => earlierWait.TrySetResult(false);

    private async Task StepDownAsync(Followers followers, long laterTerm)
    {
        try
        {
            if (Leads && Log.Followers == followers)
            {
                await ResignLocallyAsync(LifecycleToken).ConfigureAwait(false);
            }

            while (!await TryAdoptTermAsync(laterTerm).ConfigureAwait(false))
            {
                await Task.Delay(ElectionTimeout, _time, LifecycleToken).ConfigureAwait(false);
            }
        }
        catch (Exception)
        {
            // The node is being closed, or has failed, which RaftHealth reports.
        }
    }

    // DotNext calls this under the lock that every change of the Raft term takes, and before it sends anything as the leader. So the term read
    // here is the leader's, and this must return at once.
    private void OnLeaderChanged(RaftCluster<RaftMember> node, RaftMember? leader)
    {
        if (leader is { IsRemote: false })
        {
            Candidacy.OnLeading();

            // The only member of a cluster leads for as long as it runs, and DotNext reports that before it has a token.
            Log.BeginLeading(new Followers(_roster, AuditTrail.Term, _time) { Ended = _roster.Quorum == 1 ? default : ConsensusToken });
            Heard(AuditTrail.Term);
        }

        Turned?.Invoke();
    }

    private async Task<RaftAnswer> OnVoteAsync(RaftMember candidate, RaftRequest.Vote vote)
    {
        var yields = await Candidacy.YieldsToAsync(candidate.Name, vote).ConfigureAwait(false);
        while (yields && !HearsLeader)
        {
            if (!vote.IsBinding)
            {
                var promise = await PreVoteAsync(candidate.Id, vote.RaftTerm, vote.LastIndex, vote.LastTerm, AuditTrail.Version, LifecycleToken)
                    .ConfigureAwait(false);
                return new RaftAnswer(Log.RaftTerm, promise.Value == PreVoteResult.Accepted ? RaftVerdict.Yes : RaftVerdict.No);
            }

            if (await RequestVoteAsync(candidate.Id, new Ballot(vote.RaftTerm, vote.LastIndex, vote.LastTerm)).ConfigureAwait(false))
            {
                _clock.Voted();
                Candidacy.Turn.End();
                return new RaftAnswer(Log.RaftTerm, RaftVerdict.Yes);
            }

            if (Log.RaftTerm >= vote.RaftTerm)
            {
                break;
            }

            // DotNext gives no vote so soon after a leader's message.
            await Task.Delay(ElectionTimeout, _time, LifecycleToken).ConfigureAwait(false);
            yields = await Candidacy.YieldsToAsync(candidate.Name, vote).ConfigureAwait(false);
        }

        return new RaftAnswer(Log.RaftTerm, RaftVerdict.No);
    }

    private async ValueTask<bool> RequestVoteAsync(ClusterMemberId candidate, Ballot ballot)
    {
        var (wait, before) = (Candidacy.Turn.CurrentWait, Log.RaftTerm);
        var vote = await VoteAsync(candidate, ballot.RaftTerm, ballot.LastIndex, ballot.LastTerm, AuditTrail.Version, LifecycleToken)
            .ConfigureAwait(false);
        if (vote.Value || Log.RaftTerm > before)
        {
            OnTimerRestarted(wait);
        }

        return vote.Value;
    }

    private async Task<RaftAnswer> OnAppendAsync(RaftMember leader, RaftRequest.Append append)
    {
        // What is committed here every leader has, too, so it need not be compared. Nor could it be where this member's log begins later than
        // the leader's, as after a change of the list: it would refuse everything, and nobody has an earlier state to send.
        var committed = Log.LastCommittedEntryIndex;
        var fresh = append.PrecedingIndex > 0 && append.PrecedingIndex < committed
            ? append.After(committed, await Log.ReadTermAsync(committed).ConfigureAwait(false))
            : append;
        await using var entries = new LogEntryProducer<BinaryLogEntry>(
            [.. fresh.Entries.Select(entry => new BinaryLogEntry { Term = entry.Term, Content = entry.Content })]);
        var wait = Candidacy.Turn.CurrentWait;
        var answer = await AppendEntriesAsync(
            leader.Id,
            append.RaftTerm,
            entries,
            fresh.PrecedingIndex,
            fresh.PrecedingTerm,
            fresh.CommitIndex,
            AuditTrail.Version,
            LifecycleToken).ConfigureAwait(false);
        if (answer.Term <= append.RaftTerm)
        {
            Heard(append.RaftTerm);
            OnTimerRestarted(wait);
        }

        var hadAll = fresh.Entries.Count == 0 && append.Entries is [.., var last] && last.Term == append.RaftTerm;
        var result = hadAll && answer.Value.Result == HeartbeatResult.Replicated ? HeartbeatResult.ReplicatedWithLeaderTerm : answer.Value.Result;
        return new RaftAnswer(answer.Term, VerdictOf(result), answer.Value.LastIndex);
    }

    private async Task<RaftAnswer> OnInstallAsync(RaftMember leader, RaftRequest.Install install)
    {
        if (!SnapshotFormat.TryDecode(install.Snapshot, out var position, out _))
        {
            throw new InvalidDataException("A snapshot arrived cut short or changed, and was refused.");
        }

        if (install.RaftTerm >= Log.RaftTerm && position.Index <= Log.LastCommittedEntryIndex)
        {
            // It came before, and the answer was lost. DotNext would refuse it, and the leader would send it for ever.
            return new RaftAnswer(Log.RaftTerm, RaftVerdict.Yes);
        }

        var (snapshot, wait) = (new ReceivedSnapshot(position, install.Snapshot), Candidacy.Turn.CurrentWait);
        var answer = await InstallSnapshotAsync(leader.Id, install.RaftTerm, snapshot, position.Index, AuditTrail.Version, LifecycleToken)
            .ConfigureAwait(false);
        if (answer.Value != HeartbeatResult.Rejected)
        {
            Heard(install.RaftTerm);
            OnTimerRestarted(wait);
        }

        return new RaftAnswer(answer.Term, VerdictOf(answer.Value));
    }

    private void Heard(long raftTerm)
    {
        if (_clock.Heard(raftTerm))
        {
            Candidacy.Turn.End();
        }
    }
}
