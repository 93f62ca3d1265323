namespace Failover.Core.Tests.Sessions;

public sealed class ChannelTests
{
    private readonly MemberHarness _member = new();

    [Fact]
    public void A_late_connection_to_the_former_coordinator_is_closed()
    {
        _member.Session.SetCoordinator("b", _member.Now);
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Clear();
        _member.Session.Connected("b", 1, _member.Now);
        _member.Session.ConnectFailed("b", _member.Now);
        _member.Session.Connected("c", 2, _member.Now);

        Assert.Equal(1, Assert.Single(_member.Outputs().OfType<SessionOutput.CloseChannel>()).Channel);
        Assert.Equal(2, Assert.Single(_member.Outputs().OfType<SessionOutput.Send>()).Channel);
    }

    [Fact]
    public void A_failed_connect_is_retried_after_a_delay()
    {
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.ConnectFailed("c", _member.Now);
        _member.Clear();

        _member.At(49).Session.Tick(_member.Now);
        Assert.Empty(_member.Outputs());
        Assert.Equal(_member.At(50).Now, _member.Session.WakeAt);
        _member.Session.Tick(_member.Now);
        Assert.Single(_member.Outputs().OfType<SessionOutput.Connect>());
    }

    /// <summary>The request id would mean something else to another coordinator.</summary>
    [Fact]
    public void A_policy_verdict_goes_only_to_the_coordinator_that_requested_it()
    {
        var member = MemberHarness.Leased();
        member.Receive(new SessionMessage.EvaluatePolicy(7, "own", new PromotionContext("e", 1, StateBuilder.EvidenceOf("b"), [])));
        var requested = Assert.Single(member.Outputs().OfType<SessionOutput.EvaluatePolicy>());
        member.Session.PolicyEvaluated(requested.Channel, 7, PromotionVerdict.Promote("b"));
        Assert.Equal(new SessionMessage.PolicyVerdict(7, PromotionVerdictKind.Promote, "b", null), Assert.Single(member.Sent<SessionMessage.PolicyVerdict>()));

        member.Clear();
        member.Session.ChannelClosed(1, member.Now);
        member.Connect(channel: 2);
        member.Session.PolicyEvaluated(requested.Channel, 7, PromotionVerdict.Promote("b"));
        Assert.Empty(member.Sent<SessionMessage.PolicyVerdict>());
    }

    [Fact]
    public void The_hello_has_the_flag_that_a_coordinator_of_2_0_requires()
    {
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.Connected("c", 1, _member.Now);

        Assert.True(Assert.Single(_member.Sent<SessionMessage.Hello>()).ReadsStuckServices);
    }

    [Fact]
    public void Rule4_an_outdated_incarnation_sends_a_new_hello_with_a_greater_one()
    {
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.Connected("c", 1, _member.Now);
        _member.Receive(new SessionMessage.Outdated(7));

        Assert.Equal([1L, 8L], _member.Sent<SessionMessage.Hello>().Select(hello => hello.Session.Id.Incarnation));
    }

    [Fact]
    public void Rule4_a_late_response_to_an_older_hello_changes_nothing()
    {
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.Connected("c", 1, _member.Now);
        _member.Receive(new SessionMessage.Outdated(7));
        _member.Receive(new SessionMessage.Outdated(7));

        Assert.Equal(8, _member.Session.Id.Incarnation);
    }

    [Fact]
    public void Rule4_a_new_process_uses_an_incarnation_above_the_one_in_the_log()
    {
        _member.Log.Apply(new Command.CloseSession(StateBuilder.Id("a"), VacancyCause.CrashConfirmed, "refused"));
        _member.Session.Applied(_member.Log.State, null, _member.Now);
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.Connected("c", 1, _member.Now);

        Assert.Equal(2, _member.Sent<SessionMessage.Hello>().Single().Session.Id.Incarnation);
    }

    [Fact]
    public void A_rejected_session_is_retried_later()
    {
        _member.Session.SetCoordinator("c", _member.Now);
        _member.Session.Connected("c", 1, _member.Now);
        _member.Receive(new SessionMessage.Rejected("two processes use the same name"));

        Assert.Equal("two processes use the same name", Assert.Single(_member.Outputs().OfType<SessionOutput.Rejected>()).Reason);
        Assert.Equal(_member.At(50).Now, _member.Session.WakeAt);
    }

    [Fact]
    public void A_step_down_message_is_accepted_only_on_the_channel_of_that_coordinator()
    {
        var member = MemberHarness.Leased();
        member.Receive(new SessionMessage.SteppedDown(7), channel: 2);
        Assert.Empty(member.Outputs().OfType<SessionOutput.CoordinatorSteppedDown>());

        member.Receive(new SessionMessage.SteppedDown(7));
        Assert.Equal(new SessionOutput.CoordinatorSteppedDown("c", 7), Assert.Single(member.Outputs().OfType<SessionOutput.CoordinatorSteppedDown>()));
    }

    [Fact]
    public void An_operator_command_is_resent_after_a_reconnection_until_it_has_a_result()
    {
        var member = MemberHarness.Leased();
        member.Session.Submit(new OperatorCommand.DrainMember("b", StateBuilder.By("k")));
        member.Session.ChannelClosed(1, member.Now);
        member.At(50).Session.Tick(member.Now);
        member.Connect(channel: 2);
        Assert.Equal(2, member.Sent<SessionMessage.CommandRequest>().Count());

        member.Receive(new SessionMessage.CommandResponse(new OperatorResult("k", OperatorOutcome.Done, "b is drained")), channel: 2);
        member.Session.ChannelClosed(2, member.Now);
        member.At(100).Session.Tick(member.Now);
        member.Connect(channel: 3);
        Assert.Equal(2, member.Sent<SessionMessage.CommandRequest>().Count());
        Assert.True(Assert.Single(member.Outputs().OfType<SessionOutput.CommandCompleted>()).Result.Done);
    }

    [Fact]
    public void A_response_without_a_waiter_is_dropped()
    {
        var member = MemberHarness.Leased();
        member.Clear();
        member.Receive(new SessionMessage.CommandResponse(new OperatorResult("made up", OperatorOutcome.Done, "done")));

        Assert.Empty(member.Outputs());
    }

    [Fact]
    public void The_coordinator_is_missing_from_the_close_of_its_channel_until_the_next_welcome()
    {
        var member = new MemberHarness();
        member.Session.SetCoordinator("b", member.Now);
        member.Session.ConnectFailed("b", member.Now);
        Assert.Null(member.Session.LostSince);
        member.Connect();
        Assert.Null(member.Session.LostSince);

        var lost = member.At(100).Now;
        member.Session.ChannelClosed(1, lost);
        member.At(250).Session.SetCoordinator(null, member.Now);
        member.At(400).Session.SetCoordinator("b", member.Now);
        member.Session.Connected("b", 2, member.Now);
        Assert.Equal(lost, member.Session.LostSince);

        member.Receive(new SessionMessage.Welcome(member.Session.Id), channel: 2);
        Assert.Null(member.Session.LostSince);
    }

    [Fact]
    public void A_health_change_is_reported_immediately_and_once()
    {
        var member = MemberHarness.Leased();
        member.Clear();
        member.Session.SetFitness("disk", member.Now);
        member.Session.SetFitness("disk", member.Now);

        Assert.Equal("disk", Assert.Single(member.Sent<SessionMessage.Renew>()).Unfit);
    }

    [Fact]
    public void A_confirmation_needs_a_renewal_that_was_sent_after_the_request()
    {
        var member = MemberHarness.Leased();
        var before = member.LastRenewal;
        member.Session.Confirm(5, member.Now);
        member.Receive(new SessionMessage.Confirmed(before));
        Assert.Empty(member.Outputs().OfType<SessionOutput.LeaseConfirmed>());

        member.Receive(new SessionMessage.Confirmed(member.LastRenewal));
        Assert.Equal(5, Assert.Single(member.Outputs().OfType<SessionOutput.LeaseConfirmed>()).Request);
    }
}
