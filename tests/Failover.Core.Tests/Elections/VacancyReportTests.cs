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

        AssertReport(state, "every candidate was rejected, or its request timed out", "promote e b --reason TEXT");
    }

    [Fact]
    public void A_promotion_is_not_suggested_if_the_policy_requires_several_approvals()
    {
        var state = WithOpenRequest(Approved(approvals: 2))
            .Apply(new Command.RejectRequest("e", 1, 1, Operator("bob", "r1")))
            .Open("c", "c")
            .Apply(new Command.RejectRequest("e", 2, 1, Operator("bob", "r2")));

        AssertReport(state, "its request timed out; restart a candidate to get a new request", "elections e");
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
            $"{Reason}; no candidate is eligible (a, b, c: it is quarantined);",
            VacancyReport.Of(log.State, log.Election)!.Why,
            StringComparison.Ordinal);
    }

    private static void AssertReport(StateBuilder builder, string why, string nextStep)
    {
        var report = VacancyReport.Of(builder.State, builder.Election)!;
        Assert.Contains(why, report.Why, StringComparison.Ordinal);
        Assert.Equal(nextStep, report.NextStep);
    }
}
