using Comparison.Measuring;
using static Comparison.Replaying.ReplayFrame;

namespace Comparison.Replaying;

/// <summary>Turns the events that the members logged into the frames of a replay.</summary>
internal sealed class ReplayBuilder(
    RecordedStates states, List<Campaign> campaigns, Campaign won, IReadOnlyList<LeaderSpan> leaders, long failedAt)
{
    private readonly SortedDictionary<string, Node> _nodes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Campaign> _current = [];
    private readonly Dictionary<(string Voter, long RaftTerm), string> _votedFor = [];
    private readonly List<ReplayFrame> _frames = [];

    /// <summary>The campaigns that the last frame summarizes; empty if it is another kind of frame.</summary>
    private List<Campaign> _folded = [];
    private Campaign? _latest;
    private int _rounds;

    /// <summary>Returns the first election that was completed after a fault in a period, or null if there was none.</summary>
    /// <param name="members">The names of the members.</param>
    /// <param name="history">All events, in order.</param>
    /// <param name="leaders">The application's leaders.</param>
    /// <param name="from">The start of the period, in nanoseconds.</param>
    /// <param name="until">Its end.</param>
    public static Replay? Build(
        IReadOnlyList<string> members, IReadOnlyList<MemberEvent> history, IReadOnlyList<LeaderSpan> leaders, long from, long until)
    {
        // A coordinator that is also the leader can step down just before the fault. That election is not the one to show.
        MemberEvent[] events = [.. history.Where(step => step.At <= until).SkipWhile(step => step.At < from || step["State"] == "")];
        if (events is not [var failure, ..]
            || history.LastOrDefault(step => step.Step == RaftStep.Elected && step.At < failure.At) is not { } before)
        {
            return null;
        }

        foreach (var (end, heartbeat) in events.Index().Where(step => step.Item.Step == RaftStep.HeartbeatReceived))
        {
            var campaigns = Campaign.FindAll(events[..end]);
            if (campaigns.Find(campaign => campaign.WonTerm == heartbeat.RaftTerm) is not { Outcome: "Won" } won)
            {
                continue;
            }

            var builder = new ReplayBuilder(new RecordedStates(events, before.RaftTerm), campaigns, won, leaders, failure.At);
            builder.Begin(members, history.TakeWhile(step => step.At < failure.At).ToLookup(step => step.Member), before);

            // The election is decided when the winner takes office, so a rival's later requests are left out.
            var elected = Array.FindIndex(events, step => step.Step == RaftStep.Elected && step.RaftTerm == won.WonTerm);
            MemberEvent[] shown = [.. events[..end].Where((step, index) => index <= elected || step.Step == RaftStep.Fault)];
            foreach (var step in shown)
            {
                builder.Apply(step);
            }

            builder.End(heartbeat, builder.FindWinReason(shown));
            var hadTimerOrPreVote = shown.Any(step => step.IsPreVote || step["Trigger"] == "Timeout");
            var beganWithCrash = campaigns[0].Began["Trigger"] == "Crashed";
            return new Replay(won.Began.Member, heartbeat.RaftTerm, builder._frames, beganWithCrash, hadTimerOrPreVote);
        }

        return null;
    }

    private void Begin(IEnumerable<string> members, ILookup<string, MemberEvent> earlier, MemberEvent elected)
    {
        foreach (var name in members)
        {
            var term = earlier[name].Where(StatesOwnTerm).Select(step => step.RaftTerm).DefaultIfEmpty().Max();
            _nodes[name] = new Node(name, name == elected.Member ? "coordinator" : "follower", term);
        }

        Add(ReplayText.Before(elected), elected with { At = failedAt - 1 }, ToOthers(elected.Member, "heartbeat", "Heartbeat"));
    }

    private static bool StatesOwnTerm(MemberEvent step) => step.Step is RaftStep.State or RaftStep.Elected or RaftStep.HeartbeatReceived;

    private void Apply(MemberEvent step)
    {
        if (StatesOwnTerm(step))
        {
            RaiseTerm(step.Member, step.RaftTerm);
        }

        var campaign = _current.GetValueOrDefault(step.Member);
        switch (step.Step)
        {
            case RaftStep.Fault:
                OnFault(step);
                break;
            case RaftStep.CoordinatorGone:
                Update(step.Member, node => node with { Note = $"{step["Coordinator"]} is gone", SkipsTimer = campaign is null });
                Add(ReplayText.Gone(step), step);
                break;
            case RaftStep.CampaignBegan:
                OnCampaign(step, campaigns[_rounds++]);
                break;
            case RaftStep.RoundBegan when campaign is { IsFolded: false }:
                OnRound(step, campaign);
                break;
            case RaftStep.Voted:
                OnVoted(step, campaign);
                break;
            case RaftStep.Answered when campaign is { IsCounting: true, Votes: { } votes }
                && (votes.IsPreVote, votes.RaftTerm) == (step.IsPreVote, step.RaftTerm):
                OnAnswer(step, campaign);
                break;
            case RaftStep.RoundEnded when campaign is { IsCounting: true }:
                OnResult(step, campaign);
                break;
            case RaftStep.Elected when campaign is { Votes: { } votes }:
                _latest = campaign;
                campaign.Votes = votes with { Granted = [step.Member, .. votes.Granted], IsOwnPending = false };
                SetRole(step.Member, "coordinator", "Elected");
                Add(ReplayText.Elected(step, campaign.Votes, _nodes.Count), step);
                break;
            case RaftStep.VictoryDiscarded or RaftStep.FalseAlarm when campaign is { IsFolded: true }:
                break;
            case RaftStep.Resigned or RaftStep.VictoryDiscarded or RaftStep.FalseAlarm:
                SetRole(step.Member, "follower");
                Add(ReplayText.Setback(step), step);
                break;
        }
    }

    private void End(MemberEvent heartbeat, WinReason reason)
    {
        var votes = won.Votes!;
        RaiseTerm(heartbeat.Member, heartbeat.RaftTerm);
        SetRole(heartbeat.Member, "follower");
        foreach (var voter in votes.Granted.Skip(1))
        {
            Update(voter, node => node with { Note = $"Voted for {votes.Candidate}" });
        }

        Add(ReplayText.Heartbeat(heartbeat), heartbeat, new Message(votes.Candidate, heartbeat.Member, "heartbeat", "First heartbeat"));
        Add(ReplayText.Why(won, reason, _nodes.Count), heartbeat with { Member = votes.Candidate }, Grants(votes));
    }

    /// <summary>Finds out what the deciding voter was doing when it voted for the winner.</summary>
    private WinReason FindWinReason(MemberEvent[] events)
    {
        var winner = won.Began.Member;
        var index = Array.FindIndex(events, step => step is { Step: RaftStep.Voted, IsPreVote: false }
            && (step.RaftTerm, step["Candidate"], step["Result"]) == (won.WonTerm, winner, "Granted"));
        if (index < 0)
        {
            return WinReason.Unopposed;
        }

        var vote = events[index];
        var own = events[..index].LastOrDefault(step =>
            step.Member == vote.Member && step.Step is RaftStep.CampaignBegan or RaftStep.RoundBegan or RaftStep.RoundEnded);
        if (own is null || own.RaftTerm != vote.RaftTerm)
        {
            return WinReason.Unopposed;
        }

        return (own.Step, own.IsPreVote) switch
        {
            (RaftStep.RoundBegan, false) => BreakTie(winner, vote),
            (RaftStep.RoundEnded, false) => WinReason.RivalFailed,
            (RaftStep.RoundEnded, true) when own["Outcome"] != "Won" => WinReason.Unopposed,
            _ => WinReason.Faster,
        };
    }

    /// <summary>Repeats the members' rule. A voter with priority can yield only if the request overtakes its own round.</summary>
    private WinReason BreakTie(string winner, MemberEvent vote)
    {
        var (ahead, behind) = (states.Complete(_nodes[winner], vote).Log, states.Complete(_nodes[vote.Member], vote).Log);
        if (ahead is not null && behind is not null && ahead != behind)
        {
            return WinReason.TieByLog;
        }

        return string.CompareOrdinal(winner, vote.Member) > 0 ? WinReason.TieByName : WinReason.Faster;
    }

    private void OnFault(MemberEvent step)
    {
        var (was, state) = (_nodes[step.Member].Fault, step["State"] is { Length: > 0 } fault ? fault : null);
        if (was == "down")
        {
            SetRole(step.Member, "follower");
        }

        Update(step.Member, node => node with { Fault = state, Note = "" });
        Add(ReplayText.Fault(step, was, _nodes[step.Member].Role == "coordinator", _nodes.Values.Count(node => node.Fault is null)), step);
    }

    private void OnCampaign(MemberEvent step, Campaign campaign)
    {
        _current[step.Member] = campaign;
        if (step["Trigger"] == "Timeout" || step.Number("Attempt") > 1)
        {
            Update(step.Member, node => node with { SkipsTimer = false });
        }

        if (campaign.IsFolded && campaign.Round > won.Round)
        {
            // A summary of failed rounds would interrupt the winning one.
            return;
        }

        _latest = campaign;
        if (!campaign.IsFolded)
        {
            SetRole(step.Member, "candidate");
            Add(ReplayText.Campaign(step), step);
            return;
        }

        if (_folded.Count > 0)
        {
            _frames.RemoveAt(_frames.Count - 1);
        }

        List<Campaign> folded = [.. _folded, campaign];
        SetRole(step.Member, "follower", "Not elected");
        Add(ReplayText.Repeats(folded), step);
        _folded = folded;
    }

    private void OnRound(MemberEvent step, Campaign campaign)
    {
        var skipsPreVote = campaign.Votes is null;
        (_latest, campaign.IsCounting) = (campaign, true);
        campaign.Votes = new Count(step.Member, step.RaftTerm, step.IsPreVote, step.Number("Quorum"), Granted: [], Denied: []);
        if (step.IsPreVote)
        {
            campaign.Votes = campaign.Votes with { Granted = [step.Member] };
            SetRole(step.Member, "candidate", "Would vote for itself");
            Add(ReplayText.PreVoteRequest(step), step, ToOthers(step.Member, "request", "Would you?"));
        }
        else if (_votedFor.TryGetValue((step.Member, step.RaftTerm), out var rival))
        {
            Add(ReplayText.LateRequest(step, rival), step, ToOthers(step.Member, "request", "Vote for me"));
        }
        else
        {
            campaign.Votes = campaign.Votes with { IsOwnPending = true };
            Update(step.Member, node => node with { Role = "candidate", PendingTerm = step.RaftTerm, Note = "Own vote pending" });
            Add(ReplayText.VoteRequest(step, skipsPreVote), step, ToOthers(step.Member, "request", "Vote for me"));
        }
    }

    private void OnVoted(MemberEvent step, Campaign? own)
    {
        RaiseTerm(step.Member, step.Number("VoterTerm"));
        if (step.IsPreVote || step["Result"] != "Granted")
        {
            return;
        }

        _votedFor[(step.Member, step.RaftTerm)] = step["Candidate"];
        Update(step.Member, node => node with { SkipsTimer = false });
        if (CampaignsAfter(step.Member, step.RaftTerm))
        {
            return;
        }

        Update(step.Member, node => node with { PendingTerm = null, Note = $"Votes for {step["Candidate"]}" });
        if (own?.Votes is { IsOwnPending: true } votes && votes.RaftTerm <= step.RaftTerm)
        {
            own.Votes = votes with { IsOwnPending = false };
        }
    }

    private void OnAnswer(MemberEvent step, Campaign campaign)
    {
        if (step["Result"] is "Unreachable" or "NoResponse")
        {
            return;
        }

        var (voter, isGranted, votes) = (step["Voter"], step["Result"] == "Granted", campaign.Votes!);
        _latest = campaign;
        campaign.Votes = isGranted ? votes with { Granted = [.. votes.Granted, voter] } : votes with { Denied = [.. votes.Denied, voter] };
        var message = Answer(voter, votes, isGranted ? "yes" : "no");
        if (CampaignsAfter(voter, step.RaftTerm))
        {
            Add(ReplayText.Answer(step, isRival: false), step with { Member = voter }, message);
            return;
        }

        var isRival = _nodes[voter].Role == "candidate";
        if (isGranted && !step.IsPreVote)
        {
            SetRole(voter, "follower", $"Votes for {step.Member}");
        }
        else if (!isRival)
        {
            Update(voter, node => node with { Note = $"{(isGranted ? "Would vote for" : "Rejects")} {step.Member}" });
        }

        Add(ReplayText.Answer(step, isRival), step with { Member = voter }, message);
    }

    /// <summary>Whether a member asks for votes in a later Raft term. Its vote in the earlier one does not end that campaign.</summary>
    private bool CampaignsAfter(string member, long raftTerm) => _nodes[member].PendingTerm > raftTerm;

    private void OnResult(MemberEvent step, Campaign campaign)
    {
        (_latest, campaign.IsCounting) = (campaign, false);
        var votes = campaign.Votes!;
        if (step["Outcome"] != "Won" || !(votes.IsPreVote || votes.IsOwnPending))
        {
            SetRole(step.Member, "follower", "Not elected");
        }

        Add(ReplayText.Result(step, votes, _nodes.Count), step, Grants(votes));
    }

    private static Message Answer(string voter, Count votes, string answer) =>
        new(voter, votes.Candidate, answer, $"{(votes.IsPreVote ? "Pre-vote" : "Vote")}: {answer}");

    private static Message[] Grants(Count votes) =>
        [.. votes.Granted.Where(voter => voter != votes.Candidate).Select(voter => Answer(voter, votes, "yes"))];

    private Message[] ToOthers(string sender, string kind, string label) =>
        [.. _nodes.Keys.Where(name => name != sender).Select(name => new Message(sender, name, kind, label))];

    private void Update(string member, Func<Node, Node> change) => _nodes[member] = change(_nodes[member]);

    private void RaiseTerm(string member, long term) => Update(member, node => node with { RaftTerm = Math.Max(node.RaftTerm, term) });

    private void SetRole(string member, string role, string note = "") =>
        Update(member, node => node with { Role = role, Note = note, PendingTerm = null });

    /// <summary>A candidate stores its Raft term a moment before it takes office. From then on, only its own vote is pending.</summary>
    private static Node WithoutStoredTerm(Node node) => node.PendingTerm > node.RaftTerm ? node : node with { PendingTerm = null };

    private void Add(ReplayFrame frame, MemberEvent step, params Message[] messages)
    {
        var leader = leaders.LastOrDefault(span => span.Began <= step.At);
        _folded = [];
        _frames.Add(frame with
        {
            Milliseconds = step.At < failedAt ? null : (step.At - failedAt) / 1e6,
            Round = _latest?.Round ?? 0,
            Actor = step.Member,
            Nodes = [.. _nodes.Values.Select(node => states.Complete(WithoutStoredTerm(node), step))],
            Messages = messages,
            Votes = _latest?.Votes,
            Leader = leader is null || leader.Ended <= step.At ? null : leader.Instance.Member,
        });
    }
}
