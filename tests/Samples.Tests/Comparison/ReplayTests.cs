using Comparison.Measuring;
using Comparison.Replaying;
using TaskDispatch.Records;

namespace Samples.Tests.Comparison;

/// <summary>Elections that are rare in a real cluster. n1 is the coordinator in Raft term 3, and n3 leads in term 7.</summary>
public sealed class ReplayTests
{
    private readonly RaftHistory _history = new();
    private long _now;

    public ReplayTests() => Log("n1", RaftStep.Elected, "RaftTerm=3");

    [Fact]
    public void An_election_that_needed_a_second_round_shows_both()
    {
        Fault("n1", "frozen");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout SilenceMs=412");
        Round("n2", "PreVote", "n3", "LogBehind", "Denied");
        Log("n3", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout SilenceMs=470");
        Round("n3", "PreVote", "n2", "Granted", "Won");
        Log("n3", RaftStep.Answered, "Round=PreVote Voter=n1 Result=NoResponse");
        Win("n3", "n2");

        var replay = Build()!;

        Assert.Equal(
            [
                "n1 is the coordinator", "n1 is frozen", "The timer of n2 expires", "n2 asks: would you vote for me?",
                "n3 would not vote for n2", "n2 has no majority: 1 of 3", "The timer of n3 expires", "n3 asks: would you vote for me?",
                "n2 would vote for n3", "2 of 3 would vote for n3", "n3 asks for votes in Raft term 4", "n2 votes for n3",
                "With its own vote, n3 would have 2 of 3", "n3 is the coordinator in Raft term 4", "n2 receives the first heartbeat",
                "Why n3 won",
            ],
            replay.Frames.Select(frame => frame.Title));
        Assert.Contains("The log of n3 has an entry that n2 lacks", replay.Frames[4].Text, StringComparison.Ordinal);
        Assert.StartsWith("It asked in round 2", replay.Frames[^1].Text, StringComparison.Ordinal);
        Assert.Equal([3, 4, 4], replay.Frames[^1].Nodes.Select(node => node.RaftTerm));
        Assert.All(replay.Frames, frame => Assert.Equal("n3", frame.Leader));
    }

    [Fact]
    public void Two_candidates_at_once_each_keep_their_own_votes()
    {
        Fault("n1", "down");
        foreach (var member in new[] { "n2", "n3" })
        {
            Log(member, RaftStep.CampaignBegan, "Attempt=1 Trigger=Crashed");
            Log(member, RaftStep.RoundBegan, "Round=Vote");
        }

        Log("n2", RaftStep.Answered, "Round=Vote Voter=n3 Result=OwnCampaign");
        Log("n3", RaftStep.Answered, "Round=Vote Voter=n2 Result=Granted");
        Log("n2", RaftStep.RoundEnded, "Round=Vote Outcome=Denied Votes=1 GrantedBy=n2");
        Log("n3", RaftStep.RoundEnded, "Round=Vote Outcome=Won Votes=2 GrantedBy=n3,n2");
        Log("n3", RaftStep.Elected, "");
        Log("n2", RaftStep.HeartbeatReceived, "Coordinator=n3");

        var frames = Build()!.Frames;

        Assert.Equal(["n3"], frames.Single(frame => frame.Phase == "No majority").Votes!.Denied);
        Assert.Equal(["n3", "n2"], frames[^1].Votes!.Granted);
        Assert.Equal(["follower", "coordinator"], frames[^1].Nodes.Skip(1).Select(node => node.Role));
    }

    [Fact]
    public void A_tie_between_unequal_logs_is_not_attributed_to_the_name()
    {
        Fault("n1", "frozen");
        foreach (var (member, lastIndex) in new[] { ("n2", 11), ("n3", 12) })
        {
            Log(member, RaftStep.State, $"RaftTerm=3 LastIndex={lastIndex} LastTerm=3");
            Log(member, RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        }

        Log("n2", RaftStep.RoundBegan, "Round=Vote");
        Win("n3", "n2");

        Assert.Contains("the better log broke the tie", Build()!.Frames[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_result_shows_the_votes_of_the_winner_even_if_a_rival_begins_a_round_later()
    {
        Fault("n1", "frozen");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Round("n2", "Vote", "n3", "Granted", "Won");
        Log("n2", RaftStep.Elected, "");
        Log("n3", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n3", RaftStep.RoundBegan, "Round=PreVote");
        Log("n3", RaftStep.HeartbeatReceived, "Coordinator=n2");

        Assert.Equal(["n2", "n3"], Build()!.Frames[^1].Votes!.Granted);
    }

    [Fact]
    public void A_candidate_that_has_voted_for_its_rival_does_not_vote_twice()
    {
        Fault("n1", "frozen");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n3", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n3", RaftStep.Voted, "Round=Vote Candidate=n2 Result=Granted VoterTerm=4");
        Round("n3", "Vote", "n2", "AlreadyVoted", "Denied");
        Win("n2", "n3");

        var frames = Build()!.Frames;

        Assert.Empty(frames.Single(frame => frame.Title == "n3 asks for votes too late").Votes!.Granted);
        Assert.Contains(frames, frame => frame.Title == "n3 has no majority: 0 of 3");
    }

    [Fact]
    public void A_pending_vote_that_is_given_away_makes_no_second_majority()
    {
        Fault("n1", "frozen");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Round("n2", "Vote", "n3", "Granted", "Won");
        Log("n3", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n2", RaftStep.VictoryDiscarded, "Reason=LateMessage");
        Log("n2", RaftStep.CampaignBegan, "Attempt=2 Trigger=Timeout");
        Round("n3", "Vote", "n2", "Granted", "Won");
        Log("n2", RaftStep.CampaignBegan, "Attempt=3 Trigger=Timeout RaftTerm=5");
        Log("n2", RaftStep.RoundBegan, "Round=Vote RaftTerm=5");
        Log("n3", RaftStep.Voted, "Round=Vote Candidate=n2 Result=Granted VoterTerm=5 RaftTerm=5");
        Log("n2", RaftStep.Answered, "Round=Vote Voter=n3 Result=Granted RaftTerm=5");
        Log("n2", RaftStep.RoundEnded, "Round=Vote Outcome=Won RaftTerm=5");
        Log("n2", RaftStep.Elected, "RaftTerm=5");
        Log("n3", RaftStep.HeartbeatReceived, "Coordinator=n2 RaftTerm=5");

        var replay = Build()!;

        ReplayRules.Check(replay, _history.Events);
        Assert.Single(replay.Frames, frame => frame.Text.Contains("nobody else can win", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_vote_in_an_earlier_term_does_not_end_a_campaign(bool votesBeforeItsCampaign)
    {
        Fault("n1", "frozen");
        Log("n3", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n3", RaftStep.RoundBegan, "Round=Vote");
        if (votesBeforeItsCampaign)
        {
            VoteInEarlierTerm();
        }

        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout RaftTerm=5");
        Log("n2", RaftStep.RoundBegan, "Round=Vote RaftTerm=5");
        if (!votesBeforeItsCampaign)
        {
            VoteInEarlierTerm();
        }

        Log("n3", RaftStep.Answered, "Round=Vote Voter=n2 Result=Granted");
        Log("n3", RaftStep.Voted, "Round=Vote Candidate=n2 Result=Granted VoterTerm=5 RaftTerm=5");
        Log("n2", RaftStep.Answered, "Round=Vote Voter=n3 Result=Granted RaftTerm=5");
        Log("n2", RaftStep.RoundEnded, "Round=Vote Outcome=Won RaftTerm=5");
        Log("n2", RaftStep.Elected, "RaftTerm=5");
        Log("n3", RaftStep.HeartbeatReceived, "Coordinator=n2 RaftTerm=5");

        var replay = Build()!;

        ReplayRules.Check(replay, _history.Events);
        var candidate = replay.Frames.Single(frame => frame.Title == "n3 votes for n2").Nodes[1];
        Assert.Equal(("candidate", 5), (candidate.Role, candidate.PendingTerm));

        void VoteInEarlierTerm() => Log("n2", RaftStep.Voted, "Round=Vote Candidate=n3 Result=Granted VoterTerm=4");
    }

    [Fact]
    public void Timers_logs_and_terms_are_those_that_each_member_recorded()
    {
        Log("n2", RaftStep.HeartbeatReceived, "RaftTerm=3");
        Log("n3", RaftStep.HeartbeatReceived, "RaftTerm=2");
        Fault("n1", "frozen");
        _now += 409_000_000;
        Log("n2", RaftStep.State, "RaftTerm=3 LastIndex=12 LastTerm=3 RemainingMs=0 TimeoutMs=410");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout");
        Log("n3", RaftStep.State, "RaftTerm=2 LastIndex=11 LastTerm=2 RemainingMs=70 TimeoutMs=482");
        Win("n2", "n3");

        var frames = Build()!.Frames;

        Assert.Equal([3, 3, 2], frames[0].Nodes.Select(node => node.RaftTerm));
        Assert.Equal([null, new(410, 410), new(482, 482)], frames[1].Nodes.Select(node => node.Timer));
        Assert.Equal([null, 0, 71], frames[2].Nodes.Select(node => node.Timer?.RemainingMs));
        Assert.Equal([null, new(12, 3), new(11, 2)], frames[2].Nodes.Select(node => node.Log));
        var candidate = frames.Single(frame => frame.Title == "n3 votes for n2").Nodes[1];
        Assert.Equal((3, 4), (candidate.RaftTerm, candidate.PendingTerm));
    }

    [Fact]
    public void An_expired_timer_is_shown_although_it_was_reset_before_the_campaign_was_logged()
    {
        Fault("n1", "frozen");
        Log("n2", RaftStep.State, "RaftTerm=3 LastIndex=12 LastTerm=3 RemainingMs=434 TimeoutMs=434");
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Timeout DelayMs=496");
        Win("n2", "n3");

        var frames = Build()!.Frames;

        Assert.Equal("The timer of n2 expires", frames[2].Title);
        Assert.Equal(new(0, 496), frames[2].Nodes[1].Timer);
        Assert.Equal(new(432, 434), frames[3].Nodes[1].Timer);
    }

    [Fact]
    public void Repeated_rounds_without_a_majority_become_one_frame()
    {
        Fault("n1", "down");
        Fault("n2", "down");
        for (var attempt = 1; attempt <= 50; attempt++)
        {
            Log("n3", RaftStep.CampaignBegan, $"Attempt={attempt} Trigger=Crashed");
            Round("n3", "PreVote", "n2", "Unreachable", "NoMajority");
        }

        Assert.Null(Build());
        Fault("n2", state: null);
        Log("n3", RaftStep.CampaignBegan, "Attempt=51 Trigger=Crashed");
        Win("n3", "n2");

        var frames = Build()!.Frames;

        Assert.Equal(
            ["n3 has no majority: 1 of 3", "49 more rounds fail without a majority", "n2 is restarted", "n3 tries again"],
            frames.Skip(5).Take(4).Select(frame => frame.Title));
        Assert.Equal(51, frames[^1].Round);
    }

    [Fact]
    public void An_election_before_the_fault_is_not_replayed()
    {
        Log("n2", RaftStep.CampaignBegan, "Attempt=1 Trigger=Resigned");
        Win("n2", "n3");
        Fault("n3", "partitioned");

        Assert.Null(Build());
        Assert.Equal([("n1", 3), ("n2", 4)], _history.Coordinators().Select(span => (span.Instance.Member, span.Term)));
    }

    private Replay? Build() => ReplayBuilder.Build(
        ["n1", "n2", "n3"], _history.Events, [new LeaderSpan(7, new ProcessInstance("n3", 1), 0, Ended: null)], from: 1, long.MaxValue);

    private void Fault(string member, string? state) => _history.AddFault(member, state, _now += 1_000_000);

    private void Round(string candidate, string round, string voter, string result, string outcome)
    {
        Log(candidate, RaftStep.RoundBegan, $"Round={round}");
        if (result == "Granted")
        {
            Log(voter, RaftStep.Voted, $"Round={round} Candidate={candidate} Result={result} VoterTerm={(round == "Vote" ? 4 : 3)}");
        }

        Log(candidate, RaftStep.Answered, $"Round={round} Voter={voter} Result={result}");
        var votes = outcome == "Won" ? $"Votes=2 GrantedBy={candidate},{voter}" : $"Votes=1 GrantedBy={candidate}";
        Log(candidate, RaftStep.RoundEnded, $"Round={round} Outcome={outcome} {votes}");
    }

    private void Win(string candidate, string voter)
    {
        Round(candidate, "Vote", voter, "Granted", "Won");
        Log(candidate, RaftStep.Elected, "");
        Log(voter, RaftStep.HeartbeatReceived, $"Coordinator={candidate}");
    }

    private void Log(string member, RaftStep step, string properties)
    {
        Dictionary<string, string> values = new() { ["RaftTerm"] = "4", ["Quorum"] = "2" };
        foreach (var pair in properties.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text => text.Split('=')))
        {
            values[pair[0]] = pair[1].Replace(",", ", ", StringComparison.Ordinal);
        }

        _now += 1_000_000;
        var logged = new RaftEvent((int)step, DateTimeOffset.UnixEpoch.AddTicks(_now / 100), values);
        _history.Add([new RecordLine { Kind = RecordKind.Raft, Member = member, Process = member, AtNanoseconds = _now, Raft = logged }]);
    }
}
