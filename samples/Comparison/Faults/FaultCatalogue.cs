namespace Comparison.Faults;

/// <summary>The descriptions of the faults. The lesson's faults come first, in lesson order.</summary>
internal static class FaultCatalogue
{
    public static IReadOnlyList<FaultInfo> All { get; } =
    [
        new(FaultKind.KillLeader, "kill-leader", "Kill the leader", 12,
            "Its process is gone, and the cluster can prove it. Who has a leader again at once, and who waits for you? After 12 s the " +
            "process is started again.",
            Asks: "For how long will nobody lead?",
            Showed: "A dead process is a proof. What did the person add to it?"),
        new(FaultKind.HangLeader, "hang-leader", "Freeze the leader", 5,
            "Nobody can tell a frozen process from a dead one. Automatic waits until the lease of 3 s has run out, then promotes. " +
            "The old leader will be back. Do you approve?",
            Asks: "What can the others know of a frozen process?",
            Showed: "Who did not wait has replaced a leader that was soon back. Who waited has lost time.",
            HasChoice: true),
        new(FaultKind.CutLeader, "cut-leader", "Cut it off", 5,
            "The leader lives, and works until its lease runs out. Then it stops by itself, because it cannot know whether it was " +
            "replaced. There are never two leaders.",
            Asks: "The leader is well, and so are the others. Will there be two leaders?",
            Showed: "One leader stopped before the next began: look at the terms.",
            HasChoice: true),
        new(FaultKind.FlapLeader, "flap-leader", "Let it flap", 18,
            "The leader of the moment is cut off for 4 s, three times. Automatic follows each time. Within limits it stops and asks. " +
            "With approval nothing moves, if you wait.",
            Asks: "Which cluster ends up where it began?",
            Showed: "Something was wrong that one more promotion does not cure."),
        new(FaultKind.KillCoordinator, "kill-coordinator", "Kill the coordinator", 6,
            "The member that watches the others dies. It does not lead, so nobody's leadership changes, in any mode.",
            Asks: "Does that interrupt the work?",
            Showed: "The coordinator is Raft's leader, and not yours."),
        new(FaultKind.StopLeader, "stop-leader", "Stop it gracefully", 6,
            "The old leader finishes its work and releases. Automatic loses hardly any time. Approval asks all the same: " +
            "who stops a process has not said who should lead.",
            Asks: "The process ends in good order. Who is asked all the same?",
            Showed: "An operator who hands over first has said who should lead, and is not asked."),
        new(FaultKind.HangWriting, "hang-writing", "Freeze it while it writes", 15,
            "It is frozen with the database's lock in its hand. The next leader is there, and can do nothing: " +
            "a lock waits for its holder. That is why fencing compares terms, and holds no lock.",
            HasChoice: true),
        new(FaultKind.HandOverAndStop, "hand-over-and-stop", "Hand over, then stop", 6,
            "An operator hands over before the process is stopped. Nobody is asked, in any mode."),
        new(FaultKind.LossyLinks, "lossy-links", "Make its link lossy", 8,
            "One piece in seven is lost, and sent again 200 ms later. The lease is long enough for some of that. " +
            "Does anybody change the leader without need?"),
        new(FaultKind.SlowLinks, "slow-links", "Make its link slow", 8,
            "Everything takes 15 ms more. Nothing should happen: slow is not dead."),
        new(FaultKind.OverloadLeader, "overload-leader", "Overload it", 6,
            "It gets a tenth of its processor time. Work slows down while the leadership holds: being slow is no reason to be replaced."),
        new(FaultKind.RestartAll, "restart-all", "Restart everything", 1,
            "All are killed at once, as by a power failure. The log on disk knows the term, and the work goes on where it stopped."),
    ];

    public static FaultInfo Of(FaultKind kind) => All.Single(fault => fault.Kind == kind);
}
