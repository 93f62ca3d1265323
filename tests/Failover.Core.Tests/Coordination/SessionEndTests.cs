namespace Failover.Core.Tests.Coordination;

public sealed class SessionEndTests
{
    [Fact]
    public void Rule3_a_silent_session_is_closed_after_the_lease_and_the_clock_tolerance()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.At(1_500);
        foreach (var member in new[] { "b", "b", "c", "c" })
        {
            coordinator.Renew(member);
        }

        coordinator.At(2_039).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Proposed());
        Assert.Equal(coordinator.At(2_040).Now, coordinator.Coordinator.WakeAt);

        coordinator.Coordinator.Tick(coordinator.Now);
        Assert.Collection(
            coordinator.Commit(),
            close => Assert.Equal((StateBuilder.Id("a"), VacancyCause.LeaseExpired), (Assert.IsType<Command.CloseSession>(close).Id, ((Command.CloseSession)close).Cause)),
            promote => Assert.Equal("b", Assert.IsType<Command.Promote>(promote).Leader.Member));
    }

    [Fact]
    public void Rule3_a_new_coordinator_waits_the_full_lease_again()
    {
        var coordinator = new CoordinatorHarness(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.At(500).Become();
        coordinator.At(2_539).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Proposed());

        coordinator.At(2_540).Coordinator.Tick(coordinator.Now);
        Assert.Contains(coordinator.Proposed(), command => command is Command.CloseSession { Id.Member: "a", Cause: VacancyCause.LeaseExpired });
    }

    [Fact]
    public void Rule3_each_renewal_restarts_the_wait()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.At(1_000).Renew("a");
        coordinator.At(3_039).Coordinator.Tick(coordinator.Now);

        Assert.DoesNotContain(coordinator.Proposed(), command => command is Command.CloseSession { Id.Member: "a" });
    }

    [Fact]
    public void Rule4_a_goodbye_ends_a_session_at_once()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.Receive("a", new SessionMessage.Goodbye());

        Assert.Equal(VacancyCause.Goodbye, Assert.IsType<Command.CloseSession>(coordinator.Commit()[0]).Cause);
    }

    [Fact]
    public void Rule4_a_session_is_opened_after_its_process_responded_at_its_address()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.SendHello("b", incarnation: 2);
        Assert.Empty(coordinator.Proposed());
        Assert.Equal("b", coordinator.CompleteProbe(refused: false, StateBuilder.ProcessOf("b", 2)).Member);

        Assert.Equal(StateBuilder.Id("b", 2), Assert.IsType<Command.OpenSession>(Assert.Single(coordinator.Commit())).Session.Id);
        Assert.Equal(StateBuilder.Id("b", 2), Assert.Single(coordinator.SentTo<SessionMessage.Welcome>("b")).Id);
    }

    [Theory]
    [InlineData(true, false, "refuses connections")]
    [InlineData(false, false, "does not respond")]
    [InlineData(false, true, "two processes use the same name")]
    public void Rule4_no_session_is_opened_for_a_process_that_is_not_at_its_address(bool refused, bool another, string reason)
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.SendHello("a", incarnation: 2, channel: 9);
        coordinator.CompleteProbe(refused, another ? StateBuilder.ProcessOf("a") : null);

        Assert.Empty(coordinator.Proposed());
        var message = Assert.Single(coordinator.Outputs().OfType<CoordinatorOutput.Send>(), send => send.Channel == 9).Message;
        Assert.Contains(reason, Assert.IsType<SessionMessage.Rejected>(message).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Rule4_another_process_cannot_resume_an_open_session()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.SendHello("a", process: Guid.NewGuid(), channel: 9);

        var message = Assert.Single(coordinator.Outputs().OfType<CoordinatorOutput.Send>(), send => send.Channel == 9).Message;
        Assert.Equal(1, Assert.IsType<SessionMessage.Outdated>(message).LastIncarnation);
    }

    [Fact]
    public void Rule4_a_name_that_is_not_configured_is_rejected()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.SendHello("x", channel: 9);

        var message = Assert.Single(coordinator.Outputs().OfType<CoordinatorOutput.Send>()).Message;
        Assert.Contains("'x' is not a configured member", Assert.IsType<SessionMessage.Rejected>(message).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Rule4_a_new_process_at_the_address_of_a_leader_waits_for_its_lease()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.Coordinator.Disconnected(CoordinatorHarness.ChannelOf("a"), coordinator.Now);
        coordinator.SendHello("a", incarnation: 2);
        coordinator.CompleteProbe(refused: false, StateBuilder.ProcessOf("a", 2));
        Assert.Empty(coordinator.Proposed());

        coordinator.Until(2_100);
        Assert.Equal((StateBuilder.Id("a", 2), "b"), (coordinator.Log.State.SessionOf("a")!.Id, coordinator.Log.State.Elections["e"].Leader!.Value.Member));
    }

    [Fact]
    public void Rule6_a_closed_idle_connection_and_a_refused_probe_end_the_session_and_promote_in_one_entry()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.LoseConnections("a");
        Assert.Equal(StateBuilder.EndPointOf("a"), coordinator.CompleteProbe(refused: true).EndPoint);

        Assert.Collection(
            coordinator.Commit(),
            close => Assert.Equal(VacancyCause.CrashConfirmed, Assert.IsType<Command.CloseSession>(close).Cause),
            promote => Assert.Equal("b", Assert.IsType<Command.Promote>(promote).Leader.Member));
    }

    /// <summary>Another host may have taken the address and refuse the connection.</summary>
    [Fact]
    public void Rule6_no_probe_is_sent_while_the_idle_connection_is_open()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.Coordinator.Disconnected(CoordinatorHarness.ChannelOf("a"), coordinator.Now);

        Assert.Empty(coordinator.Outputs().OfType<CoordinatorOutput.Probe>());
        Assert.Empty(coordinator.Proposed());
    }

    [Fact]
    public void Rule6_a_response_from_another_process_after_the_idle_connection_closed_proves_a_crash()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: false, StateBuilder.ProcessOf("a", 2));

        Assert.Equal(VacancyCause.CrashConfirmed, Assert.IsType<Command.CloseSession>(coordinator.Commit()[0]).Cause);
    }

    [Fact]
    public void Rule6_a_probe_timeout_proves_nothing_and_the_lease_decides()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: false);
        Assert.Empty(coordinator.Proposed());

        coordinator.At(250).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Outputs().OfType<CoordinatorOutput.Probe>());
        Assert.Empty(coordinator.Proposed());
    }

    /// <summary>A middlebox had closed the connection.</summary>
    [Fact]
    public void Rule6_a_process_that_responds_has_not_crashed()
    {
        var coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: false, StateBuilder.ProcessOf("a"));

        coordinator.At(300).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Outputs().OfType<CoordinatorOutput.Probe>());
        Assert.Empty(coordinator.Proposed());
    }

    /// <summary>A middlebox may briefly close the connection and refuse the probe.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Rule6_an_idle_connection_that_closed_more_than_a_lease_ago_is_ignored(bool refused)
    {
        var coordinator = new CoordinatorHarness(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.Coordinator.Applied(coordinator.Log.State, [], coordinator.Now);
        coordinator.CloseIdleConnection("a");
        coordinator.CompleteProbe(refused);

        coordinator.At(2_001).Become();
        Assert.Empty(coordinator.Outputs().OfType<CoordinatorOutput.Probe>());
        Assert.DoesNotContain(coordinator.Proposed(), command => command is Command.CloseSession);
    }

    [Fact]
    public void Rule6_a_session_that_is_connected_has_not_crashed()
    {
        var coordinator = CoordinatorHarness.Settled();
        coordinator.CloseIdleConnection("a");
        coordinator.CompleteProbe(refused: true);

        Assert.Empty(coordinator.Proposed());
    }

    [Fact]
    public void Rule6_a_new_coordinator_detects_earlier_crashes()
    {
        var coordinator = new CoordinatorHarness(StateBuilder.ThreeCandidates().Lead("a"));
        coordinator.Coordinator.Applied(coordinator.Log.State, [], coordinator.Now);
        coordinator.CloseIdleConnection("a");
        coordinator.CompleteProbe(refused: true);
        Assert.Empty(coordinator.Proposed());

        coordinator.Become();
        Assert.Equal(VacancyCause.CrashConfirmed, Assert.IsType<Command.CloseSession>(coordinator.Commit()[0]).Cause);
    }

    [Fact]
    public void Rule6_each_member_watches_the_processes_of_the_others_while_they_have_a_session()
    {
        var coordinator = new CoordinatorHarness();
        coordinator.Coordinator.Applied(coordinator.Log.State, [], coordinator.Now);
        Assert.Equal(["a", "b"], coordinator.Outputs().OfType<CoordinatorOutput.Watch>().Select(watch => watch.Process.Member));

        coordinator.Clear();
        coordinator.Log.Apply(new Command.CloseSession(StateBuilder.Id("a"), VacancyCause.Goodbye, "it said goodbye"));
        coordinator.Coordinator.Applied(coordinator.Log.State, [], coordinator.Now);
        Assert.Equal("a", Assert.IsType<CoordinatorOutput.Unwatch>(Assert.Single(coordinator.Outputs())).Process.Member);
    }

    [Fact]
    public void Rule6_crash_confirmation_can_be_turned_off()
    {
        var coordinator = new CoordinatorHarness(confirmCrashes: false);
        coordinator.Coordinator.Applied(coordinator.Log.State, [], coordinator.Now);

        Assert.Empty(coordinator.Outputs());
    }
}
