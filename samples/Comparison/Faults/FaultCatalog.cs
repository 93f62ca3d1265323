namespace Comparison.Faults;

/// <summary>The descriptions of the faults, one for each kind.</summary>
internal static class FaultCatalog
{
    public static IReadOnlyList<FaultInfo> All { get; } =
    [
        new(FaultKind.KillLeader, "kill-leader", "Kill the leader", 12)
        {
            Label = "Crash",
            Asks = "How long will each cluster have no leader?",
            IsYesOrNo = false,
            Setup = "The leader's process is killed in every cluster at the same time, and stays down until you have decided.",
            Watch = "The process has exited, and the other members can confirm it. Which cluster has a new leader at once, and which " +
                "one waits for you?",
            MaxVacancySeconds = 2.5,
        },
        new(FaultKind.HangLeader, "hang-leader", "Freeze the leader", 5)
        {
            Label = "Freeze",
            Asks = "Should a frozen leader be replaced?",
            Setup = "The leader's process is suspended, as in a long GC pause, and then resumes. What can the other members know about it?",
            Watch = "A frozen process looks like a dead host. The automatic cluster waits for the 3 s lease to expire, then promotes. " +
                "The old leader will return. Do you approve?",
            HasChoice = true,
            MaxVacancySeconds = 5,
        },
        new(FaultKind.CutLeader, "cut-leader", "Partition the leader", 5)
        {
            Label = "Partition",
            Asks = "Will there be two leaders?",
            Setup = "The leader loses its connections to the other members. It is healthy, and can still reach the database.",
            Watch = "The leader works until its lease expires. Then it stops, because it cannot know whether it has been replaced.",
            HasChoice = true,
            MaxVacancySeconds = 3,
        },
        new(FaultKind.FlapLeader, "flap-leader", "Cause flapping", 18)
        {
            Asks = "Will the automatic cluster fail over every time?",
            Setup = "An unstable network partitions the current leader for 4 s, three times in a row.",
            Watch = "Automatic promotion fails over every time, unless a limit stops it. With approval, the leader stays the same if " +
                "you wait.",
        },
        new(FaultKind.HangCoordinator, "hang-coordinator", "Freeze the coordinator", 6)
        {
            Label = "Coordinator",
            IsAboutRaft = true,
            Asks = "Does losing the coordinator interrupt the work?",
            Setup = "The coordinator is the member that monitors the others and promotes leaders. Its process is suspended for 6 s.",
            Watch = "The other two members elect a new coordinator with the Raft algorithm. Watch the Raft term and the leader's term.",
            MaxVacancySeconds = 0,
        },
        new(FaultKind.KillCoordinator, "kill-coordinator", "Kill the coordinator", 6)
        {
            IsAboutRaft = true,
            Asks = "Must an election wait for a timeout?",
            Setup = "The coordinator's process is killed for 6 s. Unlike a frozen process, it refuses connections.",
            Watch = "The other two members elect a new coordinator before the leader's lease expires, so no leadership should change.",
            MaxVacancySeconds = 0,
        },
        new(FaultKind.LoseMajority, "lose-majority", "Lose the majority", 8)
        {
            Asks = "Can a healthy leader work on its own?",
            Setup = "Both other members are killed. One restarts after 8 s, and the other when the work has resumed.",
            Watch = "One of three members is no majority, so nobody can renew the lease or promote a leader, not even an operator.",
        },
        new(FaultKind.StopLeader, "stop-leader", "Stop the leader gracefully", 6)
        {
            Asks = "Does a graceful shutdown need approval?",
            Setup = "The leader is asked to stop, as in a deployment, and restarts 6 s after it has exited.",
            Watch = "The leader finishes its work and releases the leadership. The automatic cluster loses almost no time. The other " +
                "still needs approval.",
            MaxVacancySeconds = 2,
        },
        new(FaultKind.HangWriting, "hang-writing", "Freeze the leader in a write", 15)
        {
            Asks = "Can the successor work despite the lock?",
            Setup = "The leader is suspended while it holds the database's write lock.",
            Watch = "The successor cannot write, because the frozen process still holds the database lock. Watch the throughput.",
            HasChoice = true,
            MaxVacancySeconds = 5,
        },
        new(FaultKind.HandOverAndStop, "hand-over-and-stop", "Hand over, then stop", 6)
        {
            Asks = "Does a handover need approval?",
            Setup = "An operator hands the leadership over to another member. Then the old leader is asked to stop.",
            Watch = "The handover names the successor before the process stops, so no cluster opens a request.",
            MaxVacancySeconds = 2,
        },
        new(FaultKind.LossyLinks, "lossy-links", "Add packet loss", 8)
        {
            Asks = "Does packet loss cause a failover?",
            Setup = "For 8 s, the leader's links lose about one packet in seven.",
            Watch = "A lost packet is retransmitted after 200 ms. The lease is long enough for several retransmissions.",
        },
        new(FaultKind.SlowLinks, "slow-links", "Add latency", 8)
        {
            Asks = "Does a slow network cause a failover?",
            Setup = "For 8 s, every message on the leader's links is delayed by 15 ms.",
            Watch = "Lease renewals arrive 15 ms later, but still in time, so no leadership should change.",
            MaxVacancySeconds = 0,
        },
        new(FaultKind.OverloadLeader, "overload-leader", "Overload the leader", 6)
        {
            Asks = "Is a slow leader replaced?",
            Setup = "For 6 s, the leader gets only a tenth of its CPU time.",
            Watch = "The work slows down, but the leader still renews its lease in time.",
            MaxVacancySeconds = 0,
        },
        new(FaultKind.RestartAll, "restart-all", "Restart all members", 1)
        {
            Asks = "Does a power failure lose tasks?",
            Setup = "All members are killed at the same time, and restart after 1 s.",
            Watch = "The members restart, read their Raft logs from disk and elect a coordinator.",
        },
    ];

    public static FaultInfo Of(FaultKind kind) => All.Single(fault => fault.Kind == kind);
}
