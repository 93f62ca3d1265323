using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

/// <summary>The cause of a vacancy and the advice that an operator reads.</summary>
public sealed class VacancyReportTests
{
    [Fact]
    public void An_election_with_a_leader_is_reported_as_led() =>
        Assert.Null(VacancyReport.Of(LedByA(Approved()).State, LedByA(Approved()).Election));

    [Fact]
    public void An_open_request_is_reported() => AssertReport(WithOpenRequest(Approved()), "request 1 is awaiting approval", "approve e");

    [Theory]
    [InlineData("e", "so request 1 cannot be approved yet; start a replica or make one eligible, then approve", "explain e")]
    [InlineData("tenant~a", "start a replica, then approve; use remove-election only if its key is no longer in use", "explain tenant~a")]
    public void A_request_without_a_candidate_names_both_steps(string name, string why, string nextStep)
    {
        var log = WithOpenRequest(Approved());
        var election = log.Election with { Name = name, Request = log.Request with { Candidate = null } };

        var report = VacancyReport.Of(log.State, name == "e" ? election : election with { Candidates = election.Candidates.Clear() })!;

        Assert.EndsWith(why, report.Why, StringComparison.Ordinal);
        Assert.Equal(nextStep, report.NextStep);
    }

    [Theory]
    [InlineData("a", VacancyCause.ServiceFailed, VacancyCause.CrashConfirmed, ", and proposes a (its leader service failed in term 1)")]
    [InlineData("b", VacancyCause.CrashConfirmed, VacancyCause.ServiceFailed, ", and proposes b (its leader service failed in term 2)")]
    [InlineData("a", VacancyCause.CrashConfirmed, VacancyCause.ServiceFailed, "")]
    [InlineData("c", VacancyCause.ServiceFailed, VacancyCause.ServiceFailed, "")]
    public void A_proposed_member_whose_service_failed_is_marked(string proposed, VacancyCause endOfA, VacancyCause endOfB, string note)
    {
        var log = WithOpenRequest(Approved());
        TermRecord[] terms = [new(1, Id("a"), VacancyCause.FirstElection, default), new(2, Id("b"), endOfA, default)];
        var evidence = log.Request.Evidence with { Cause = endOfB, RecentPromotions = terms };
        var request = log.Request with { Candidate = Id(proposed), Evidence = evidence };

        var report = VacancyReport.Of(log.State, log.Election with { Request = request })!;

        Assert.EndsWith($"request 1 is awaiting approval{note}", report.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_pause_is_reported() =>
        AssertReport(Vacant(Approved()).Apply(new Command.SetPause("e", By("p"), null)), "it is paused by ann (maintenance)", "resume e");

    [Fact]
    public void The_rejection_of_all_candidates_is_reported()
    {
        var state = WithOpenRequest(Approved())
            .Apply(new Command.RejectRequest("e", 1, 1, Operator("bob", "r1")))
            .Open("c", "c")
            .Apply(new Command.RejectRequest("e", 2, 1, Operator("bob", "r2")));

        AssertReport(
            state,
            "every candidate was rejected, or its request timed out (b, c: rejected by bob: checked the store); " +
            "an operator may promote one, and 'failover explain e' ranks them",
            "promote e CANDIDATE --reason TEXT");

        state.Apply(new Command.CloseSession(Id("b"), VacancyCause.CrashConfirmed, "gone"));

        AssertReport(state, "(c: rejected by bob: checked the store); an operator may promote one", "promote e c --reason TEXT");
    }

    [Fact]
    public void A_rejected_candidate_is_named_if_the_request_proposes_none()
    {
        var log = WithOpenRequest(Approved())
            .Apply(new Command.RejectRequest("e", 1, 1, Operator("bob", "r1")))
            .Open("c", "b", "c")
            .Apply(new Command.CloseSession(Id("c"), VacancyCause.CrashConfirmed, "gone"))
            .Apply(new Command.ReviseRequest("e", 2, 1, null, "rejected", EvidenceOf("b")));

        AssertReport(
            log,
            "only rejected or timed-out candidates remain (b: rejected by bob: checked the store), so request 2 proposes none",
            "explain e");
    }

    [Fact]
    public void A_promotion_is_not_suggested_if_the_policy_requires_several_approvals()
    {
        var state = WithOpenRequest(Approved(approvals: 2))
            .Apply(new Command.RejectRequest("e", 1, 1, Operator("bob", "r1")))
            .Open("c", "c")
            .Apply(new Command.RejectRequest("e", 2, 1, Operator("bob", "r2")));

        AssertReport(state, "checked the store); restart a candidate to get a new request", "explain e");
    }

    [Fact]
    public void A_service_failure_is_reported_and_a_repeated_one_is_marked_as_recurring()
    {
        const string Reason = "the database has seen term 6";
        var state = ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, VacancyCause.ServiceFailed, Reason, 30_000));

        AssertReport(state, $"leader service failed: {Reason}; the next leader is being chosen", "explain e");

        state.Lead("b").Apply(new Command.Vacate("e", 2, VacancyCause.ServiceFailed, Reason, 30_000));

        AssertReport(state, "the next leader will probably fail as well", "explain e");
        Assert.Equal(Reason, state.Election.Quarantined["b"].Reason);
    }

    [Fact]
    public void Approval_is_not_advised_after_a_second_failure_even_if_the_first_quarantine_has_ended()
    {
        var log = ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, VacancyCause.ServiceFailed, "no schema", 0));
        var request = WithOpenRequest(Approved()).Request;
        Assert.Equal("approve e", VacancyReport.Of(log.State, log.Election with { Request = request })!.NextStep);

        log.Lead("b").Apply(new Command.Vacate("e", 2, VacancyCause.ServiceFailed, "no schema", 0));
        var election = log.Election with { Request = request };

        Assert.Equal("explain e", VacancyReport.Of(log.State, election)!.NextStep);
        Assert.Equal("approve e", VacancyReport.Of(log.State, election with { Since = election.Since.AddDays(1) })!.NextStep);
    }

    [Fact]
    public void An_exception_that_quarantined_every_candidate_is_stated_once()
    {
        const string Reason = "leader service Orders failed: IOException: disk full";
        var log = ThreeCandidates();
        foreach (var member in new[] { "a", "b", "c" })
        {
            log.Lead(member).Apply(new Command.Vacate("e", log.Term(), VacancyCause.ServiceFailed, Reason, 30_000));
        }

        Assert.StartsWith(
            $"{Reason}; no candidate is eligible (a, b, c: it is quarantined); wait until a quarantine ends;",
            VacancyReport.Of(log.State, log.Election)!.Why,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_custom_policy_that_has_not_chosen_a_leader_is_named_even_during_a_handover()
    {
        const string Why = "; the policy 'caught-up' has not chosen a leader";
        var policy = new PromotionPolicy { Name = "caught-up" };
        AssertReport(Vacant(policy), Why, "explain e");

        var log = LedByA(policy)
            .Apply(new Command.BeginHandOver("e", 1, null, Operator("ann", "move")))
            .Apply(new Command.Vacate("e", 1, VacancyCause.HandedOver, null, 0));
        Assert.NotNull(log.Election.HandOver);
        AssertReport(log, Why, "explain e");
    }

    private static void AssertReport(StateBuilder builder, string why, string nextStep)
    {
        var report = VacancyReport.Of(builder.State, builder.Election)!;
        Assert.Contains(why, report.Why, StringComparison.Ordinal);
        Assert.Equal(nextStep, report.NextStep);
    }
}
