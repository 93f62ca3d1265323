using Failover.Administration;
using Failover.Elections;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests.Administration;

/// <summary>The member a leads from second 10 to 18 in term 1, and b leads from second 20 in term 2.</summary>
public sealed class RewindingTests
{
    private static readonly ElectionState Led = new()
    {
        Name = "orders",
        Leader = new SessionId("b", 1),
        Term = 2,
        Since = Second(20),
        History =
        [
            new TermRecord(1, new SessionId("a", 1), VacancyCause.FirstElection, Second(10)),
            new TermRecord(2, new SessionId("b", 1), VacancyCause.Operator, Second(20)) { VacantMs = 2_000 },
        ],
    };

    private static readonly ElectionState Vacant = Led with { Leader = null, Cause = VacancyCause.Operator, Since = Second(30) };

    private static readonly ElectionState Resigning = Led with
    {
        HandOver = new HandOver(null, "b", new OperatorNote("ann", "kernel", "key")) { IsResignation = true },
    };

    [Theory]
    [InlineData(5, null)]
    [InlineData(10, "a in term 1")]
    [InlineData(17.999, "a in term 1")]
    [InlineData(18, null)]
    [InlineData(19.999, null)]
    [InlineData(20, "b in term 2")]
    [InlineData(29.999, "b in term 2")]
    [InlineData(30, null)]
    public void A_vacant_election_gets_the_leader_of_that_time(double second, string? expected) =>
        Assert.Equal(expected, Describe(Rewinding.ToTime(Vacant, Second(second))));

    [Fact]
    public void An_election_that_has_not_changed_since_is_the_same_object()
    {
        var neverLed = new ElectionState { Name = "new", Since = Second(40) };

        Assert.Same(Led, Rewinding.ToTime(Led, Second(25)));
        Assert.Same(Vacant, Rewinding.ToTime(Vacant, Second(35)));
        Assert.Same(neverLed, Rewinding.ToTime(neverLed, Second(35)));
    }

    [Fact]
    public void Times_are_compared_in_the_whole_milliseconds_of_a_mark()
    {
        var election = Led with { History = [Led.History[0], Led.History[1] with { At = Second(20).AddTicks(9_999) }] };

        Assert.Same(election, Rewinding.ToTime(election, Second(20)));
    }

    [Fact]
    public void A_resignation_in_progress_is_undone()
    {
        var rewound = Rewinding.ToTime(Resigning, Second(25));

        Assert.Equal(("b in term 2", null), (Describe(rewound), rewound.HandOver));
    }

    [Theory]
    [InlineData(25, 2, "a")]
    [InlineData(15, 1, "")]
    public void The_terms_quarantines_and_rejections_after_that_time_are_removed(double second, int terms, string quarantined)
    {
        var election = Vacant with
        {
            Quarantined = Vacant.Quarantined
                .Add("a", new Quarantine("a", VacancyCause.Operator, 10_000) { Term = 1 })
                .Add("b", new Quarantine("b", VacancyCause.Operator, 10_000) { Term = 2 }),
            PassedOver = [new PassedOver(new SessionId("c", 1), "rejected")],
        };

        var rewound = Rewinding.ToTime(election, Second(second));

        Assert.Equal((terms, quarantined), (rewound.History.Length, string.Join(' ', rewound.Quarantined.Keys)));
        Assert.Empty(rewound.PassedOver);
    }

    [Fact]
    public void The_last_leader_is_restored_whenever_it_left() => Assert.Equal("b in term 2", Describe(Rewinding.ToLastLeader(Vacant)));

    private static DateTimeOffset Second(double second) => DateTimeOffset.UnixEpoch.AddMilliseconds(Math.Round(second * 1_000));

    private static string? Describe(ElectionState election) => election.Leader is { } leader ? $"{leader.Member} in term {election.Term}" : null;
}
