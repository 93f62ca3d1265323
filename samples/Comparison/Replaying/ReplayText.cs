namespace Comparison.Replaying;

/// <summary>Describes each step of an election for a viewer who does not know Raft. A title must fit on one line.</summary>
internal static class ReplayText
{
    public static ReplayFrame Before(MemberEvent elected) => new(
        "Before",
        $"{elected.Member} is the coordinator",
        "The members elect one coordinator, which Raft calls the leader. It renews the leases, promotes the application’s leader, and " +
        "sends heartbeats that reset the others’ timers.")
    { ShowsTimers = true };

    public static ReplayFrame Fault(MemberEvent step, string? was, bool isCoordinator, int healthy)
    {
        var member = step.Member;
        var effect = (healthy, isCoordinator) switch
        {
            ( < 2, _) => "Fewer than two members are left, so there is no majority.",
            (_, true) => "Its heartbeats stop. The others do not know yet, but their timers keep running, and each has a random length.",
            _ => "It is not the coordinator, so this alone causes no election.",
        };
        return step["State"] switch
        {
            "" => new("Repair", $"{member} {(was == "down" ? "is restarted" : "is back")}", "It can vote again once it has reconnected."),
            "down" => new("Failure", $"{member} is killed", effect) { ShowsTimers = true },
            var state => new("Failure", $"{member} is {state}", effect) { ShowsTimers = true },
        };
    }

    public static ReplayFrame Gone(MemberEvent step)
    {
        var (member, old, isCrash) = (step.Member, step["Coordinator"], step["Trigger"] == "Crashed");
        return new(
            "Detection",
            isCrash ? $"{member} detects the crash of {old}" : $"{member} learns that {old} has stepped down",
            (isCrash ? $"The connection to {old} closed and a new one was refused, so {member} skips its timer. " : "") +
            "To avoid a tie, the members take turns: " +
            (step.Number("Rank") == 0 ? $"{member} is first." : $"{member} waits {step["DelayMs"]} ms."))
        { ShowsTimers = true };
    }

    public static ReplayFrame Campaign(MemberEvent step)
    {
        var member = step.Member;
        const string Candidate = "becomes a candidate, which is a member that wants to be the coordinator.";
        if (step.Number("Attempt") > 1)
        {
            return new(
                "Retry", $"{member} tries again", $"There is still no coordinator, so {member} is a candidate again in a new round.");
        }

        ReplayFrame frame = step["Trigger"] == "Timeout"
            ? new(
                "Detection", $"The timer of {member} expires", $"No heartbeat has arrived for {step["SilenceMs"]} ms. {member} {Candidate}")
            : new("Detection", $"{member} becomes a candidate", $"{member} knows of no coordinator, and it is its turn. It {Candidate}");
        return frame with { ShowsTimers = true };
    }

    public static ReplayFrame Repeats(IReadOnlyList<Campaign> folded)
    {
        var rounds = folded.Count == 1 ? "One more round fails" : $"{folded.Count} more rounds fail";
        return folded.All(campaign => campaign.Outcome == "NoMajority")
            ? new(
                "Retry",
                $"{rounds} without a majority",
                "Nobody answers, and one vote is not enough. A member cannot know whether the others are dead, or have elected a " +
                "coordinator without it.")
            : new("Retry", rounds, "A round fails if it is rejected or unanswered, or if its candidate acts too late.");
    }

    public static ReplayFrame PreVoteRequest(MemberEvent step) => new(
        "Pre-vote",
        $"{step.Member} asks: would you vote for me?",
        "This pre-vote is a trial that changes nothing. It keeps a member with a bad connection from replacing a coordinator that " +
        "the others can still reach.");

    public static ReplayFrame VoteRequest(MemberEvent step, bool skipsPreVote) => new(
        "Vote",
        $"{step.Member} asks for votes in Raft term {step.RaftTerm}{(skipsPreVote ? ", with no pre-vote" : "")}",
        "Each member has one vote per Raft term. In textbook Raft, a candidate votes for itself first. Here its own vote stays pending " +
        "until it takes office.");

    public static ReplayFrame LateRequest(MemberEvent step, string rival) => new(
        "Vote",
        $"{step.Member} asks for votes too late",
        $"{step.Member} has just given its one vote in Raft term {step.RaftTerm} to {rival}, so it can no longer be elected in that term.");

    public static ReplayFrame Answer(MemberEvent step, bool isRival)
    {
        var (candidate, voter, phase) = (step.Member, step["Voter"], step.IsPreVote ? "Pre-vote" : "Vote");
        if (step["Result"] == "Granted")
        {
            var log = $"and the log of {candidate} is at least as up to date as its own";
            var why = isRival ? "gives up its own candidacy" : "has not voted yet";
            return step.IsPreVote
                ? new(phase, $"{voter} would vote for {candidate}", $"{voter} has also lost the coordinator, {log}.") { ShowsLogs = true }
                : new(phase, $"{voter} votes for {candidate}", $"{voter} {why}, {log}.") { ShowsLogs = true };
        }

        return new(phase, $"{voter} {(step.IsPreVote ? "would" : "does")} not vote for {candidate}", step["Result"] switch
        {
            "CoordinatorAlive" => $"The last heartbeat is too recent for {voter}, so it assumes that the coordinator is still alive.",
            "OwnCampaign" => $"{voter} is a candidate too, and has priority. Each member has only one vote.",
            "AlreadyVoted" => $"{voter} has already used its one vote in Raft term {step.RaftTerm}.",
            "LogBehind" => $"The log of {voter} has an entry that {candidate} lacks. Electing {candidate} could lose that decision.",
            "StaleTerm" => $"{voter} already knows a later Raft term, so the request is out of date.",
            _ => $"{voter} rejected the request, and logged no reason.",
        })
        { ShowsLogs = step["Result"] == "LogBehind" };
    }

    public static ReplayFrame Result(MemberEvent step, ReplayFrame.Count votes, int members)
    {
        var (member, count) = (step.Member, $"{votes.Granted.Count + (votes.IsOwnPending ? 1 : 0)} of {members}");
        return step["Outcome"] switch
        {
            "Won" when step.IsPreVote =>
                new("Pre-vote", $"{count} would vote for {member}", $"That is more than half, so {member} can start the real vote."),
            "Won" when votes.IsOwnPending => new(
                "Majority",
                $"With its own vote, {member} would have {count}",
                $"A majority is more than half of all members, including those that have failed. {member} must still cast its own vote."),
            "Won" => new("No majority", $"{member} cannot take office", $"{member} has given its own vote to a rival."),
            var outcome => new(
                "No majority",
                $"{member} has no majority: {count}",
                $"It needs {step["Quorum"]}, {(outcome == "NoMajority" ? "but too few members answered" : "but was rejected")}. " +
                "If nobody else wins, it tries again when its timer expires."),
        };
    }

    public static ReplayFrame Elected(MemberEvent step, ReplayFrame.Count votes, int members) => new(
        "New term",
        $"{step.Member} is the coordinator in Raft term {step.RaftTerm}",
        $"{step.Member} casts its own vote. It has {votes.Granted.Count} of {members}, and no member votes twice, so nobody else can win.");

    public static ReplayFrame Setback(MemberEvent step) => (step.Step, step["Reason"]) switch
    {
        (RaftStep.FalseAlarm, _) =>
            new("Retry", $"{step["Coordinator"]} responds again", $"It was a false alarm, so {step.Member} is no longer a candidate."),
        (RaftStep.VictoryDiscarded, _) => new(
            "Retry",
            $"{step.Member} does not take office",
            $"{step.Member} took too long to act on the result, or a newer message arrived first. To be safe, it needs a new vote."),
        (_, var reason) => new("Detection", $"{step.Member} steps down as the coordinator", reason switch
        {
            "NoMajority" or "Unreachable" => "A majority no longer answers its heartbeats, and it may decide nothing without one.",
            "LaterTerm" => "It has learned of a later Raft term, so another member may have been elected.",
            "Requested" or "Closed" => "It does so on purpose, either to shut down or because it is also the application’s leader.",
            _ => "It cannot keep up with its work, so it lets another member take over.",
        }),
    };

    public static ReplayFrame Heartbeat(MemberEvent step) => new(
        "Heartbeat",
        $"{step.Member} receives the first heartbeat",
        $"{step.Member} now follows {step["Coordinator"]} and resets its timer. The election is over, and leases are renewed again.");

    public static ReplayFrame Why(Campaign won, WinReason reason, int members)
    {
        const string Textbook = "In textbook Raft, each would have voted for itself: a split vote, and another timeout.";
        var (winner, voters) = (won.Began.Member, string.Join(" and ", won.Votes!.Granted.Skip(1)));
        var majority = $"The log of {winner} was up to date, so it got the vote of {voters}. With its own, that is " +
            $"{won.Votes.Granted.Count} of {members}: a majority.";
        return new("Result", $"Why {winner} won", reason switch
        {
            WinReason.TieByName =>
                $"{winner} and {voters} asked for votes at once, with equal logs. Failover breaks such a tie by name. {Textbook}",
            WinReason.TieByLog => $"{winner} and {voters} asked for votes at once, and the better log broke the tie. {Textbook}",
            WinReason.Faster => $"{voters} was a candidate too, but the request of {winner} reached it first. {majority}",
            WinReason.RivalFailed => $"{voters} had asked for votes too, but its round failed. {majority}",
            _ when won.Round > 1 => $"It asked in round {won.Round}, and no earlier round ended with a heartbeat. {majority}",
            _ when won.Began["Trigger"] == "Timeout" => $"Its timer expired first, so it was the first to campaign. {majority}",
            _ => $"Its turn came first, so it asked first. {majority}",
        })
        { ShowsLogs = true };
    }
}
