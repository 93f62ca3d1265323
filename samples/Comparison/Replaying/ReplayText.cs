namespace Comparison.Replaying;

/// <summary>Describes each step of an election for a viewer who does not know Raft. A title must fit on one line.</summary>
internal static class ReplayText
{
    public static ReplayFrame Before(MemberEvent elected) => new(
        "Before",
        $"{elected.Member} is the coordinator",
        "The members elect one coordinator, which renews the leases and promotes the application’s leader. It sends heartbeats, " +
        "short messages that prove that it is alive.");

    public static ReplayFrame Fault(MemberEvent step, string? was, bool isCoordinator, int healthy)
    {
        var member = step.Member;
        var effect = healthy < 2 ? "Fewer than two members are left, so there is no majority."
            : isCoordinator ? "Its heartbeats stop. The others do not know yet: each has a timer that every heartbeat had reset."
            : "It is not the coordinator, so this alone causes no election.";
        return step["State"] switch
        {
            "" => new("Repair", $"{member} {(was == "down" ? "is restarted" : "is back")}", "It can vote again once it has reconnected."),
            "down" => new("Failure", $"{member} is killed", effect),
            var state => new("Failure", $"{member} is {state}", effect),
        };
    }

    public static ReplayFrame Gone(MemberEvent step)
    {
        var (member, old, isCrash) = (step.Member, step["Coordinator"], step["Trigger"] == "Crashed");
        return new(
            "Detection",
            isCrash ? $"{member} detects the crash of {old}" : $"{member} learns that {old} has stepped down",
            (isCrash ? $"The connection to {old} closed and a new one was refused, so {member} need not wait for its timer. " : "") +
            "To avoid a tie, the members take turns: " +
            (step.Number("Rank") == 0 ? $"{member} is first." : $"{member} waits {step["DelayMs"]} ms."));
    }

    public static ReplayFrame Campaign(MemberEvent step)
    {
        var member = step.Member;
        const string Candidate = "becomes a candidate, which is a member that wants to be the coordinator.";
        return step.Number("Attempt") > 1
            ? new("Retry", $"{member} tries again", $"There is still no coordinator, so {member} is a candidate again in a new round.")
            : step["Trigger"] == "Timeout"
            ? new(
                "Detection",
                $"The timer of {member} expires",
                $"No heartbeat has arrived for {step["SilenceMs"]} ms. The timers are random, so one usually expires first. " +
                $"{member} {Candidate}")
            : new("Detection", $"{member} becomes a candidate", $"{member} knows of no coordinator, and it is its turn. It {Candidate}");
    }

    public static ReplayFrame Repeats(MemberEvent step, int count) => new(
        "Retry",
        $"{step.Member} tries {(count == 1 ? "once more" : $"{count} more times")}, without a majority",
        $"Nobody answers, and one vote is not enough. {step.Member} cannot know whether the others are dead, or have elected a " +
        "coordinator without it.");

    public static ReplayFrame Request(MemberEvent step, bool skipsPreVote) => step.IsPreVote
        ? new(
            "Pre-vote",
            $"{step.Member} asks: would you vote for me?",
            "This pre-vote is a trial that changes nothing. It keeps a member with a bad connection from replacing a coordinator that " +
            "the others can still reach.")
        : new(
            "Vote",
            $"{step.Member} asks for votes in Raft term {step.RaftTerm}",
            $"Raft numbers its elections with terms, and each member has one vote per term. {step.Member} votes for itself." +
            (skipsPreVote ? " It skips the pre-vote, a trial round that checks whether the coordinator is really gone." : ""));

    public static ReplayFrame LateRequest(MemberEvent step, string rival) => new(
        "Vote",
        $"{step.Member} asks for votes too late",
        $"{step.Member} has just given its one vote in Raft term {step.RaftTerm} to {rival}, so it can no longer be elected in that term.");

    public static ReplayFrame Answer(MemberEvent step, bool isRival)
    {
        var (candidate, voter, phase) = (step.Member, step["Voter"], step.IsPreVote ? "Pre-vote" : "Vote");
        if (step["Result"] == "Granted")
        {
            var log = $"and {candidate} knows every decision that {voter} has recorded";
            var why = isRival ? "gives up its own candidacy" : $"still has its vote for Raft term {step.RaftTerm}";
            return step.IsPreVote
                ? new(phase, $"{voter} would vote for {candidate}", $"{voter} has also lost the coordinator, {log}.")
                : new(phase, $"{voter} votes for {candidate}", $"{voter} {why}, {log}.");
        }

        return new(phase, $"{voter} {(step.IsPreVote ? "would" : "does")} not vote for {candidate}", step["Result"] switch
        {
            "CoordinatorAlive" => $"{voter} received a heartbeat recently, so it assumes that the coordinator is still alive.",
            "OwnCampaign" => $"{voter} is a candidate too, and has priority. Each member has only one vote.",
            "AlreadyVoted" => $"{voter} has already used its one vote in Raft term {step.RaftTerm}.",
            "LogBehind" => $"{voter} has recorded a decision that {candidate} lacks. Electing {candidate} could lose that decision.",
            "StaleTerm" => $"{voter} already knows a later Raft term, so the request is out of date.",
            _ => $"{voter} rejected the request, and logged no reason.",
        });
    }

    public static ReplayFrame Result(MemberEvent step, int votes, int members)
    {
        var (member, count) = (step.Member, $"{votes} of {members}");
        return step["Outcome"] switch
        {
            "Won" when step.IsPreVote =>
                new("Pre-vote", $"{count} would vote for {member}", $"That is more than half, so {member} can start the real vote."),
            "Won" => new(
                "Majority",
                $"{member} has a majority: {count} votes",
                "A majority is more than half of all members, including those that have failed. Each has one vote, so no other " +
                $"candidate can win Raft term {step.RaftTerm}."),
            var outcome => new(
                "No majority",
                $"{member} has no majority: {count}",
                $"It needs {step["Quorum"]}, {(outcome == "NoMajority" ? "but too few members answered" : "but was rejected")}. " +
                "If nobody else wins, it tries again when its timer expires."),
        };
    }

    public static ReplayFrame Elected(MemberEvent step) => new(
        "New term",
        $"{step.Member} is the coordinator in Raft term {step.RaftTerm}",
        "The higher Raft term makes the old coordinator obsolete, even if it returns. The application’s term is a separate number, " +
        "which changes only when a leader is promoted.");

    public static ReplayFrame Setback(MemberEvent step) => (step.Step, step["Reason"]) switch
    {
        (RaftStep.FalseAlarm, _) =>
            new("Retry", $"{step["Coordinator"]} responds again", $"It was a false alarm, so {step.Member} is no longer a candidate."),
        (RaftStep.VictoryDiscarded, _) => new(
            "Retry",
            $"{step.Member} discards its majority",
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

    /// <param name="began">The start of the winning campaign.</param>
    /// <param name="round">Its number among the campaigns of all members.</param>
    /// <param name="votes">Its votes.</param>
    /// <param name="members">The number of members.</param>
    public static ReplayFrame Why(MemberEvent began, int round, ReplayFrame.Count votes, int members)
    {
        var start = round > 1 ? $"It asked in round {round}, and no earlier round produced a coordinator."
            : began["Trigger"] == "Timeout" ? "Its timer expired first, so it asked first."
            : "Its turn came first, so it asked first.";
        var voters = string.Join(" and ", votes.Granted.Skip(1));
        return new(
            "Result",
            $"Why {votes.Candidate} won",
            $"{start} Its records were up to date, so {voters} voted for it. With its own vote, that is {votes.Granted.Count} of " +
            $"{members}: a majority.");
    }
}
