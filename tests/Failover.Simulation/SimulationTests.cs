using System.Globalization;
using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;
using Failover.Simulation.Runs;

namespace Failover.Simulation;

/// <summary>
/// Checks the invariants (docs/design/verification.md) for <c>FAILOVER_SIM_SEEDS</c> seeds (200 by default), starting at
/// <c>FAILOVER_SIM_FROM</c> (1 by default).
/// </summary>
public sealed class SimulationTests(ITestOutputHelper output)
{
    /// <summary>The branches that a test run must reach, in addition to every kind of fault.</summary>
    private static readonly string[] Required =
    [
        "Raft leader deposed by a higher term",
        "Raft leader noticed that its quorum is lost",
        "Raft term adopted after a lost election",
        "application did not release",
        "application released slowly",
        "application threw",
        "answer: Conflict",
        "answer: Done",
        "answer: NotEligible",
        "answer: NotFound",
        "answer: Stale",
        "approval counted, and more are needed",
        "barrier not passed",
        "channel given up behind a cut",
        "command: LiftQuarantine",
        "coordinator stepped down",
        "crash between two outputs",
        "early Raft election",
        "entries committed in a later Raft term",
        "hand-over aborted",
        "hand-over began",
        "leadership began",
        "lease confirmed on request",
        "operator command done",
        "operator command refused",
        "operator command repeated",
        "policy followed the settings",
        "custom policy asked for approval",
        "custom policy chose",
        "custom policy hung",
        "custom policy promoted",
        "custom policy threw",
        "custom policy waited",
        "custom policy was late",
        "probe answered",
        "probe answered by a second process",
        "probe refused",
        "probe refused by another machine",
        "probe silent",
        "promoted",
        "promoted by force",
        "promoted where nobody was proposed",
        "promotion: approved",
        "promotion: approved by two",
        "promotion: approved, with force",
        "promotion: automatic",
        "promotion: by an operator",
        "promotion: by an operator's force",
        "promotion: first leader",
        "promotion: forced hand-over",
        "promotion: hand-over",
        "promotion: custom policy",
        "promotion: return",
        "promotion: timed out",
        "promotion: within limits",
        "promoted in the entry that closed the old session",
        "proposal timed out",
        "request closed: request-rejected",
        "request closed: request-withdrawn",
        "request timed out: Escalate",
        "request timed out: Promote",
        "request timed out: Withdraw",
        "request: request-opened",
        "request: request-revised",
        "response for a part of the log",
        "rival candidate waited",
        "second process refused",
        "session closed: CrashConfirmed",
        "session closed: Goodbye",
        "session closed: LeaseExpired",
        "session closed: SessionReplaced",
        "session refused",
        "snapshot from the Raft leader",
        "stale command ignored: CloseSession",
        "stale command ignored: OpenSession",
        "stale command ignored: Promote",
        "command: ForgetPromotion",
        "command: ChangePolicy",
        "explained",
        "switched to a later voter set",
        "later voter set fetched from a peer",
        "voter became non-voting",
        "command: ChangeVoters",
        "command: SettleVoters",
        "led by a non-voting member",
        "starved coordinator resigned for a closed channel",
        "starved coordinator resigned for an entry",
        "state followed elsewhere",
        "state followed: a snapshot",
        "state followed: entries",
        "state restored from a snapshot",
        "stopped gracefully",
        "uncommitted entries lost",
        "vacated: CrashConfirmed",
        "vacated: HandedOver",
        "vacated: LeaseExpired",
        "vacated: Operator",
        "vacated: Resigned",
        "vacated: ServiceFailed",
        "vacated: SessionReplaced",
        "vacated: Unhealthy",
    ];

    [Fact]
    public void All_invariants_hold_under_faults_and_every_branch_is_reached()
    {
        var seeds = FromEnvironment("FAILOVER_SIM_SEEDS", 200);
        var runner = new SeedRunner();
        var held = runner.Run((ulong)FromEnvironment("FAILOVER_SIM_FROM", 1), seeds);
        output.WriteLine(runner.Summary());

        Assert.True(held, runner.Failure is { } failure ? SeedRunner.Explain(failure.Scenario, failure.Violation) : "");
        var missed = Required.Concat(Enum.GetNames<FaultKind>().Select(kind => $"fault: {kind}")).Where(mark => runner.Coverage[mark] == 0)
            .ToArray();
        Assert.True(seeds < 200 || missed.Length == 0, $"{seeds} seeds never reached: {string.Join("; ", missed)}");
    }

    /// <summary>With this seed, the coordinator steps down while the followers' election timeouts are longer than the lease.</summary>
    [Fact]
    public void An_announced_step_down_starts_a_Raft_election_despite_the_backoff() =>
        Assert.Null(Scenario.Of(615_950_925).Run().Violation);

    /// <summary>A recovery starts a separate history (docs/design/membership.md#recovery).</summary>
    [Fact]
    public void A_recovered_member_leads_and_stays_apart_from_the_previous_history()
    {
        var from = FromEnvironment("FAILOVER_SIM_FROM", 1);
        for (var seed = from; seed < from + (FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 10); seed++)
        {
            var violation = RecoveryRun.Run((ulong)seed);
            Assert.True(violation is null, $"Seed {seed}: {violation?.Message}");
        }
    }

    /// <summary>With this seed, the survivor is paused until the faults end, while an injected crash is still pending.</summary>
    [Fact]
    public void A_pending_crash_ends_with_the_other_faults_of_a_recovery() => Assert.Null(RecoveryRun.Run(615_950_771));

    [Fact]
    public void Terms_rise_while_an_election_is_removed_and_created_again()
    {
        var (from, seeds) = (FromEnvironment("FAILOVER_SIM_FROM", 1), FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 25);
        var coverage = new Coverage();
        for (var seed = from; seed < from + seeds; seed++)
        {
            var violation = RemovalRun.Run((ulong)seed, coverage);
            Assert.True(violation is null, $"Seed {seed}: {violation?.Message}");
        }

        output.WriteLine($"Led again after a removal: {coverage["led again after a removal"]} times");
        Assert.True(coverage["led again after a removal"] >= seeds / 2);
    }

    /// <summary>With this seed, the removal comes after a non-voting member has opened a new session, but before it registers.</summary>
    [Fact]
    public void The_registrations_of_a_non_voting_member_end_with_its_session() => Assert.Null(RemovalRun.Run(835_907_198, new Coverage()));

    [Fact]
    public void Elections_of_a_group_come_and_go_with_their_candidates()
    {
        var (from, seeds) = (FromEnvironment("FAILOVER_SIM_FROM", 1), FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 20);
        var coverage = new Coverage();
        for (var seed = from; seed < from + seeds; seed++)
        {
            var violation = GroupRun.Run((ulong)seed, coverage);
            Assert.True(violation is null, $"Seed {seed}: {violation?.Message}");
        }

        Assert.All(
            ["led again after the last leave", "left by the last candidate", "left while the other candidates were down"],
            mark => Assert.True(coverage[mark] >= seeds / 2, $"{mark}: {coverage[mark]} times"));
    }

    /// <summary>With this seed, an operator rejects the request that follows a handover, and then every candidate leaves.</summary>
    [Fact]
    public void A_key_with_a_rejected_request_outlasts_its_candidates() => Assert.Null(GroupRun.Run(1_062_263_704, new Coverage()));

    [Fact]
    public void Keys_without_a_running_candidate_are_retired_unless_they_await_an_operator() =>
        Assert.All(Enumerable.Range(1, 3), seed => Assert.Null(OrphanRun.Run((ulong)seed)));

    [Fact]
    public void A_shutdown_that_releases_more_than_an_entry_holds_closes_the_session_instead()
    {
        var (from, seeds) = (FromEnvironment("FAILOVER_SIM_FROM", 1), FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 20);
        var closed = 0L;
        for (var seed = from; seed < from + seeds; seed++)
        {
            var result = Scenario.WithSmallEntries((ulong)seed).Run();
            Assert.True(result.Violation is null, $"Seed {seed}: {result.Violation?.Message}");
            closed += result.Coverage["session closed: HandedOver"];
        }

        output.WriteLine($"Sessions closed instead of releases: {closed}");
        Assert.True(closed >= seeds / 2, $"{closed} sessions");
    }

    [Fact]
    public void A_starved_member_holds_up_nobody()
    {
        var (from, seeds) = (FromEnvironment("FAILOVER_SIM_FROM", 1), FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 5);
        var coverage = new Coverage();
        for (var seed = from; seed < from + seeds; seed++)
        {
            var violation = StarvationRun.Run((ulong)seed, coverage);
            Assert.True(violation is null, $"Seed {seed}: {violation?.Message}");
        }

        Assert.All(
            [
                "starved standby passed over",
                "crash handled despite a starved coordinator",
                "lease kept across a reset despite a starved coordinator",
                "starved coordinator resigned for a closed channel",
                "coordinator stayed during a spike",
                "starved member stopped renewing",
                "step-down waited for a starved member",
            ],
            mark => Assert.True(coverage[mark] >= seeds / StarvationRun.Episodes, $"{mark}: {coverage[mark]} times"));
    }

    [Fact]
    public void Operators_who_take_minutes_succeed_at_their_first_attempt()
    {
        var (from, seeds) = (FromEnvironment("FAILOVER_SIM_FROM", 1), Math.Max(6, FromEnvironment("FAILOVER_SIM_SEEDS", 200) / 50));
        var coverage = new Coverage();

        Assert.All(Enumerable.Range(0, (int)seeds).Select(offset => from + offset), seed =>
        {
            var violation = SlowOperatorRun.Run((ulong)seed, coverage);
            Assert.True(violation is null, $"Seed {seed}: {violation?.Message}");
        });

        Assert.All(
            [
                "candidate stalled",
                "standby stopped",
                "positions overtook each other",
                "command: LiftQuarantine",
                "coordinator changed",
                "approval of an unseen session rejected",
            ],
            mark => Assert.True(coverage[mark] > 0, $"Never reached: {mark}"));
    }

    [Fact]
    public void A_seed_replays_bit_for_bit()
    {
        for (ulong seed = 1; seed <= 10; seed++)
        {
            var (first, again) = (Scenario.Of(seed).Run(trace: true), Scenario.Of(seed).Run(trace: true));
            Assert.Equal(first.Digest, again.Digest);
            Assert.Equal(first.Lines, again.Lines);
        }
    }

    /// <summary>Elections cost time only when an event affects all of them. This runs the whole protocol, including the checks.</summary>
    [LongFact]
    public void Ten_thousand_elections_hold_through_two_crashes()
    {
        var settings = new WorldSettings
        {
            Members = 3,
            Elections = 10_000,
            Witness = -1,
            Lease = TimeSpan.FromSeconds(2),
            ConfirmCrashes = true,
            ClockRates = [0, 0, 0],
            DriftIsTolerated = true,
            LeaderNoticesLostQuorum = true,
            MaxDelay = 1_500,
            Priorities = [0, 0, 0],
        };
        Fault[] plan =
        [
            new(8_000_000, FaultKind.CrashProcess, 0, 0, 3_000_000, 9, 1),
            new(14_000_000, FaultKind.CrashProcess, 1, 0, 3_000_000, 9, 2),
        ];
        var result = new Scenario(1, settings, plan).Run();

        Assert.Null(result.Violation);
        Assert.True(result.Coverage["promoted"] >= 10_000, $"{result.Coverage["promoted"]} promotions");
    }

    private static long FromEnvironment(string name, long otherwise) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? long.Parse(value, CultureInfo.InvariantCulture) : otherwise;
}
