using Failover.Audit;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>Deposing a member ends all of its leaderships. Member a leads "e", and is the only candidate of the paused "billing".</summary>
public sealed class DeposalTests
{
    private static readonly OperatorCommand.PromoteMember Force = new("e", 1, "b", true, Operator("ann", "f", "it hangs"));

    [Fact]
    public void A_dry_run_names_the_other_elections_of_the_leader()
    {
        var coordinator = CoordinatorHarness.Settled(Log());
        Assert.DoesNotContain("also loses", coordinator.Execute(Force with { DryRun = true }).Message, StringComparison.Ordinal);

        PromoteInBilling(coordinator);

        Assert.EndsWith(
            "; unless it releases in time, a is deposed and also loses 1 other election: billing",
            coordinator.Execute(Force with { DryRun = true }).Message,
            StringComparison.Ordinal);
        Assert.EndsWith(
            "; a is deposed and also loses 1 other election: billing",
            coordinator.Execute(new OperatorCommand.DeposeLeader("e", 1, Force.By) { DryRun = true }).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_command_is_rejected_if_the_leader_was_promoted_after_its_authorization()
    {
        var coordinator = CoordinatorHarness.Settled(Log());
        var command = Force with { AuthorizedAtAuditCount = coordinator.Log.State.Audit.Count };
        PromoteInBilling(coordinator);

        var result = coordinator.Execute(command);

        Assert.Equal(OperatorOutcome.Conflict, result.Outcome);
        Assert.DoesNotContain("billing", result.Message, StringComparison.Ordinal);
        Assert.Null(coordinator.Log.Election.HandOver);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_leader_is_deposed_only_if_it_was_not_promoted_during_the_wait(bool isPromoted)
    {
        var coordinator = CoordinatorHarness.Settled(Log());
        coordinator.Receive("c", new SessionMessage.CommandRequest(Force with { AuthorizedAtAuditCount = coordinator.Log.State.Audit.Count }));
        coordinator.CommitAll();
        if (isPromoted)
        {
            PromoteInBilling(coordinator);
        }

        coordinator.Until(5_000);

        Assert.Equal(isPromoted, coordinator.Log.State.IsOpen(Id("a")));
        Assert.Equal(isPromoted ? OperatorOutcome.Conflict : OperatorOutcome.Done, coordinator.Log.ResultOf("f").Outcome);
    }

    [Fact]
    public void An_authorization_that_is_older_than_the_audit_trail_is_not_trusted()
    {
        var log = Log();
        var command = Force with { AuthorizedAtAuditCount = log.State.Audit.Count };
        log.Apply([.. Enumerable.Repeat(new Command.SetFitness(Id("c"), null), AuditTrail.Length + 1)]);

        Assert.Equal(OperatorOutcome.Conflict, CoordinatorHarness.Settled(log).Execute(command).Outcome);
    }

    [Fact]
    public void A_repetition_has_the_same_digest_although_it_is_authorized_later() =>
        Assert.Equal(CommandDigest.Of(Force), CommandDigest.Of(Force with { AuthorizedAtAuditCount = 7 }));

    [Fact]
    public void The_vacancy_of_another_election_names_the_operator()
    {
        var coordinator = CoordinatorHarness.Settled(Log());
        PromoteInBilling(coordinator);
        coordinator.Receive("c", new SessionMessage.CommandRequest(Force));
        coordinator.CommitAll();

        var state = coordinator.Until(5_000).Log.State;

        Assert.StartsWith("a was deposed by ann (it hangs); ", VacancyReport.Of(state, state.Elections["billing"])!.Why, StringComparison.Ordinal);
    }

    private static StateBuilder Log() => ThreeCandidates().Lead("a").Apply(
        new Command.Register(Id("a"), [new Registration("billing", 0, PromotionPolicy.Automatic)]),
        new Command.SetPause("billing", Operator("bob", "pause"), null));

    private static void PromoteInBilling(CoordinatorHarness coordinator)
    {
        coordinator.Execute(new OperatorCommand.ResumeElection("billing", Operator("bob", "resume")));
        coordinator.Until(500);
        Assert.Equal(Id("a"), coordinator.Log.State.Elections["billing"].Leader);
    }
}
