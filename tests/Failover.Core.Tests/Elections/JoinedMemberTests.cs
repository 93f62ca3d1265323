namespace Failover.Core.Tests.Elections;

/// <summary>What the state keeps about non-voting members.</summary>
public sealed class JoinedMemberTests
{
    [Fact]
    public void A_departed_member_is_removed_with_its_candidacies()
    {
        var log = Join(StateBuilder.ThreeCandidates(), "x", 1).Lead("x");

        log.Apply(new Command.CloseSession(StateBuilder.Id("x"), VacancyCause.Goodbye, "it said goodbye"));

        Assert.Equal(["a", "b", "c"], log.State.Members.Keys);
        Assert.Equal(["a", "b", "c"], log.Election.Candidates.Keys);
        Assert.Null(log.Election.Leader);
    }

    [Fact]
    public void Elections_with_the_same_candidates_still_share_them_after_a_member_has_departed()
    {
        var (first, second) = (new Registration("d", 0, PromotionPolicy.Automatic), new Registration("f", 0, PromotionPolicy.Automatic));
        var log = Join(StateBuilder.ThreeCandidates(), "x", 1).Apply(
            new Command.Register(StateBuilder.Id("a"), [first, second]),
            new Command.Register(StateBuilder.Id("x"), [first, second]));

        log.Apply(new Command.CloseSession(StateBuilder.Id("x"), VacancyCause.CrashConfirmed, "gone"));

        Assert.Equal(["a"], log.State.Elections["d"].Candidates.Keys);
        Assert.Same(log.State.Elections["d"].Candidates, log.State.Elections["f"].Candidates);
        Assert.Equal(["a", "b", "c"], log.Election.Candidates.Keys);
    }

    [Fact]
    public void A_thousand_departed_members_leave_no_state()
    {
        var log = StateBuilder.ThreeCandidates();
        var (members, elections) = (log.State.Members, log.Election.Candidates);
        for (var number = 1; number <= 1_000; number++)
        {
            var name = $"pod-{number}";
            Join(log, name, number).Apply(new Command.CloseSession(StateBuilder.Id(name, number), VacancyCause.CrashConfirmed, "gone"));
        }

        Assert.Equal(members, log.State.Members);
        Assert.Equal(elections, log.Election.Candidates);
    }

    [Fact]
    public void Rule4_a_session_id_is_not_reused_after_its_member_is_removed()
    {
        var log = Join(StateBuilder.ThreeCandidates(), "x", 5);
        log.Apply(new Command.CloseSession(StateBuilder.Id("x", 5), VacancyCause.LeaseExpired, "silent"));

        Assert.Equal("incarnation 5 is not above 5", log.ApplyIgnored(new Command.OpenSession(Session("x", 5))));
        Assert.Equal(6, Join(log, "x", 6).State.SessionOf("x")!.Id.Incarnation);
    }

    [Fact]
    public void An_operator_decision_about_a_member_stays_until_it_is_revoked()
    {
        var log = Join(StateBuilder.ThreeCandidates(), "x", 1).Apply(new Command.Drain("x", StateBuilder.By("drain")));
        log.Apply(new Command.CloseSession(StateBuilder.Id("x"), VacancyCause.Goodbye, "it said goodbye"));
        Assert.True(log.State.Members["x"] is { HasLeft: true, Drained: not null });

        Assert.True(Join(log, "x", 2).State.Members["x"] is { HasLeft: false, Drained: not null });

        log.Apply(new Command.CloseSession(StateBuilder.Id("x", 2), VacancyCause.Goodbye, "it said goodbye"));
        log.Apply(new Command.Undrain("x", StateBuilder.By("undrain")));
        Assert.DoesNotContain("x", log.State.Members.Keys);
    }

    private static SessionState Session(string member, long incarnation) =>
        StateBuilder.Session(member, incarnation) with { IsNonVoter = true };

    private static StateBuilder Join(StateBuilder log, string member, long incarnation) => log.Apply(
        new Command.OpenSession(Session(member, incarnation)),
        new Command.Register(StateBuilder.Id(member, incarnation), [new Registration("e", 0, PromotionPolicy.Automatic)]));
}
