using System.Text.Json.Nodes;
using Failover.Serialization;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A policy follows the members' settings, once all of them say the same, unless an operator has set it (docs/design/coordinator.md).</summary>
public sealed class PolicySettingsTests
{
    private readonly CoordinatorHarness _coordinator = CoordinatorHarness.Settled(StateBuilder.ThreeCandidates().Lead("a"));

    private ElectionState Election => _coordinator.Log.Election;

    [Fact]
    public void A_policy_changes_when_the_last_member_has_announced_it()
    {
        Announce(Approved(), "a", "b");
        Assert.Equal((PromotionPolicy.Automatic, 1), (Election.Policy, Election.PolicyRevision));
        Assert.Equal((Approved(), "c"), (Configured.Policy, Assert.Single(Configured.ConfiguredOtherwise)));

        Announce(Approved(), "c");
        Assert.Equal((Approved(), 2, false), (Election.Policy, Election.PolicyRevision, Election.IsPolicySetByOperator));
        Assert.Empty(Configured.ConfiguredOtherwise);
        Assert.Equal(("policy-set", "settings"), (_coordinator.Log.State.Audit.Records[^1].Verb, _coordinator.Log.State.Audit.Records[^1].Actor));

        // And again, with any of its settings.
        Announce(Approved(2), "a", "b", "c");
        Assert.Equal((Approved(2), 3), (Election.Policy, Election.PolicyRevision));
    }

    [Fact]
    public void Nobody_is_promoted_under_the_old_policy_in_the_entry_that_has_the_last_announcement()
    {
        Announce(Approved(), "a", "b");
        _coordinator.Receive("c", Announcement(Approved()));
        _coordinator.Crash("a");

        Assert.Null(Election.Leader);
        Assert.Equal(Approved(), Election.Policy);
    }

    [Fact]
    public void A_member_that_is_away_is_waited_for()
    {
        Announce(Approved(), "a", "b", "c");
        _coordinator.Crash("b");
        Announce(Approved(2), "a", "c");
        Assert.Equal(Approved(), Election.Policy);
    }

    [Fact]
    public void A_member_of_an_earlier_release_is_waited_for()
    {
        Announce(Approved(), "a", "b");
        _coordinator.Receive("c", Announcement(Approved()) with { IsLast = false });
        _coordinator.CommitAll();
        Assert.Equal(PromotionPolicy.Automatic, Election.Policy);
    }

    [Fact]
    public void A_member_that_is_no_candidate_has_no_say()
    {
        // The process that was one has ended, and the next has no such election in its settings.
        _coordinator.Crash("b");
        _coordinator.Greet("b", incarnation: 2);
        _coordinator.Answer(refused: false, ProcessOf("b", 2));
        _coordinator.CommitAll();
        Announce(Approved(), "a", "c");
        Assert.Equal(PromotionPolicy.Automatic, Election.Policy);

        _coordinator.Receive("b", new SessionMessage.Registrations([]) { IsLast = true });
        _coordinator.CommitAll();
        Assert.Equal(Approved(), Election.Policy);
    }

    [Fact]
    public void What_an_operator_has_set_stays_until_one_gives_it_back()
    {
        _coordinator.Ask(new OperatorCommand.SetPolicy("e", Approved(2), Operator("ann", "set")));
        Announce(Approved(), "a", "b", "c");
        Assert.Equal((Approved(2), true), (Election.Policy, Election.IsPolicySetByOperator));

        var back = new OperatorCommand.SetPolicy("e", Approved(2), Operator("ann", "back")) { FollowsSettings = true };
        Assert.Equal(OperatorOutcome.Done, _coordinator.Ask(back).Outcome);
        Assert.Equal((Approved(), false), (Election.Policy, Election.IsPolicySetByOperator));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void In_the_state_of_an_earlier_release_a_policy_that_was_changed_is_an_operators(bool changed)
    {
        var log = StateBuilder.ThreeCandidates();
        var state = JsonNode.Parse(CoreCodec.Encode((changed ? log.Under(Approved()) : log).State))!;
        foreach (var election in state["elections"]!.AsArray())
        {
            Assert.True(election!.AsObject().Remove("isPolicySetByOperator"));
            Assert.All(election["candidates"]!.AsArray(), candidate => Assert.True(candidate!.AsObject().Remove("policy")));
        }

        var read = CoreCodec.DecodeState(System.Text.Encoding.UTF8.GetBytes(state.ToJsonString())).Elections["e"];
        Assert.Equal(changed, read.IsPolicySetByOperator);
        Assert.Null(ConfiguredPolicy.Of(log.State, read));
    }

    private ConfiguredPolicy Configured => ConfiguredPolicy.Of(_coordinator.Log.State, Election)!;

    private static SessionMessage.Registrations Announcement(PromotionPolicy policy) => new([new Registration("e", 0, policy)]) { IsLast = true };

    private void Announce(PromotionPolicy policy, params IReadOnlyList<string> members)
    {
        foreach (var member in members)
        {
            _coordinator.Receive(member, Announcement(policy));
            _coordinator.CommitAll();
        }
    }
}
