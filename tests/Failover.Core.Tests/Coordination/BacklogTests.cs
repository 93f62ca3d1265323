namespace Failover.Core.Tests.Coordination;

/// <summary>A backlog in a slow process is not mistaken for a silent peer (rule 3).</summary>
public sealed class BacklogTests
{
    [Fact]
    public void A_member_renews_before_it_registers_its_elections()
    {
        var member = new MemberHarness();

        member.Connect();

        Assert.Equal(
            [typeof(SessionMessage.Hello), typeof(SessionMessage.Renew), typeof(SessionMessage.Registrations)],
            member.Sent<SessionMessage>().Select(message => message.GetType()));
    }

    [Theory]
    [InlineData(2_039, false)]
    [InlineData(2_040, true)]
    public void No_session_expires_while_input_from_before_its_deadline_is_unread(int arrivedAt, bool expires)
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.Coordinator.UnreadSince = coordinator.At(arrivedAt).Now;

        coordinator.At(5_000).Coordinator.Tick(coordinator.Now);
        Assert.Equal(expires, Closes(coordinator, "a"));

        coordinator.Coordinator.UnreadSince = null;
        coordinator.Coordinator.Tick(coordinator.Now);
        Assert.True(Closes(coordinator, "a"));
    }

    [Fact]
    public void Registrations_that_precede_a_renewal_restart_the_wait()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.At(2_000).Receive("a", new SessionMessage.Registrations([]));

        coordinator.At(4_039).Coordinator.Tick(coordinator.Now);

        Assert.Equal((false, true), (Closes(coordinator, "a"), Closes(coordinator, "b")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_repeated_hello_restarts_the_wait_only_before_the_first_renewal(bool hasRenewed)
    {
        var coordinator = new CoordinatorHarness(new StateBuilder());
        coordinator.Become();
        coordinator.SendHello("a");
        coordinator.CompleteProbe(refused: false, StateBuilder.ProcessOf("a"));
        coordinator.CommitAll();
        if (hasRenewed)
        {
            coordinator.Renew("a");
        }

        coordinator.At(2_000).SendHello("a", channel: 7);
        coordinator.CommitAll();
        coordinator.At(4_039).Coordinator.Tick(coordinator.Now);

        Assert.Equal(hasRenewed, Closes(coordinator, "a"));
    }

    [Theory]
    [InlineData(999, true)]
    [InlineData(1_000, false)]
    public void A_member_keeps_its_channel_while_input_from_before_the_silence_limit_is_unread(int arrivedAt, bool isKept)
    {
        var member = MemberHarness.Leased();
        member.Session.UnreadSince = member.At(arrivedAt).Now;

        member.At(1_500).Session.Tick(member.Now);

        Assert.Equal(isKept, member.Session.IsOpen);
    }

    [Fact]
    public void Rule5_a_backlog_never_extends_the_lease_of_a_member()
    {
        var member = MemberHarness.Leading();
        member.Session.UnreadSince = member.Now;

        member.At(1_900).Session.Tick(member.Now);

        Assert.Contains(member.Outputs(), output => output is SessionOutput.LeadershipEnded);
    }

    private static bool Closes(CoordinatorHarness coordinator, string member) =>
        coordinator.Proposed().OfType<Command.CloseSession>().Any(close => close.Id.Member == member);
}
