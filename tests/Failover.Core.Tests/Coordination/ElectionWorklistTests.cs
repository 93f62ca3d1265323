using Failover.Coordination.Members;

namespace Failover.Core.Tests.Coordination;

/// <summary>The coordinator skips elections with a stable leader and visits all others.</summary>
public sealed class ElectionWorklistTests
{
    private static readonly PromotionPolicy Limited = new() { Name = PromotionPolicy.WithinLimitsName, MostPromotions = 3 };

    private readonly StateBuilder _log = StateBuilder.LedByA(PromotionPolicy.Automatic);
    private readonly Timers _timers;
    private readonly ElectionIndex _index = new();

    public ElectionWorklistTests()
    {
        var settings = new CoordinatorSettings { Self = "a", Members = ["a", "b", "c"], Timing = Timing.Default };
        _timers = new Timers(new TermContext(settings, new LinkTable(), new Outbox(), raftTerm: 1, _log.State, now: default));
        _index.SetTimers(_timers);
    }

    public static TheoryData<string> Reasons => [.. Changes.Keys];

    private static Dictionary<string, Command[]> Changes { get; } = new()
    {
        ["vacant"] = [new Command.Vacate("e", 1, VacancyCause.Resigned, null, 0)],
        ["quarantined"] = [new Command.Vacate("e", 1, VacancyCause.Resigned, null, 10_000), new Command.Promote("e", 1, StateBuilder.Id("b"))],
        ["paused"] = [new Command.SetPause("e", StateBuilder.By("pause"), 10_000)],
        ["handed over"] = [new Command.BeginHandOver("e", 1, "b", StateBuilder.By("hand-over"))],
        ["drained"] = [new Command.Drain("a", StateBuilder.By("drain"))],
        ["unfit"] = [new Command.SetFitness(StateBuilder.Id("a"), "its disk is slow")],
        ["promotions are counted"] =
        [
            new Command.ChangePolicy("e", Limited, StateBuilder.By("limit")),
            new Command.Vacate("e", 1, VacancyCause.CrashConfirmed, null, 0),
            new Command.Promote("e", 1, StateBuilder.Id("b")),
        ],
    };

    [Fact]
    public void An_election_with_a_stable_leader_is_skipped()
    {
        Assert.Empty(_index.FindWork(_log.State));
        Assert.Equal(1, _index.CountLeaderships(_log.State)["a"]);
    }

    [Theory]
    [MemberData(nameof(Reasons))]
    public void An_election_that_may_need_a_decision_is_visited(string reason)
    {
        Assert.Empty(_index.FindWork(_log.State));
        _log.Apply(Changes[reason]);
        Assert.Equal(["e"], _index.FindWork(_log.State).Select(election => election.Name));
    }

    [Fact]
    public void An_election_with_an_obsolete_timer_is_visited()
    {
        _timers.Start(TimerKey.FirstLeader(_log.Election), TimeSpan.FromSeconds(1));
        Assert.Equal(["e"], _index.FindWork(_log.State).Select(election => election.Name));

        _timers.Forget(_log.Election);
        _index.Visited(_log.Election);
        Assert.Empty(_index.FindWork(_log.State));
    }

    [Fact]
    public void A_change_that_was_only_planned_leaves_no_trace()
    {
        var committed = _log.State;
        _log.Apply(Changes["quarantined"]).Apply(new Command.Register(StateBuilder.Id("a"), [new Registration("new", 0, PromotionPolicy.Automatic)]));
        Assert.Equal(["e", "new"], _index.FindWork(_log.State).Select(election => election.Name));

        Assert.Empty(_index.FindWork(committed));
        Assert.Equal(KeyValuePair.Create("a", 1), Assert.Single(_index.CountLeaderships(committed)));
    }
}
