using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Elections;

/// <summary>An operator reads why nobody leads, and the line that helps.</summary>
public sealed class VacancyReportTests
{
    [Fact]
    public void Somebody_leads() => Assert.Null(VacancyReport.Of(LedByA(Approved()).State, LedByA(Approved()).Election));

    [Fact]
    public void A_request_waits() => AssertReport(Asked(Approved()), "request 1 is awaiting approval", "approve e");

    [Fact]
    public void It_is_paused() =>
        AssertReport(Vacant(Approved()).Apply(new Command.SetPause("e", By("p"), null)), "it is paused by ann (maintenance)", "resume e");

    [Fact]
    public void Everybody_was_rejected()
    {
        var state = Asked(Approved())
            .Apply(new Command.RejectRequest("e", 1, 1, Operator("bob", "r1")))
            .Open("c", "c")
            .Apply(new Command.RejectRequest("e", 2, 1, Operator("bob", "r2")));

        AssertReport(state, "every candidate was rejected, or its request timed out", "promote e b --reason TEXT");
    }

    [Fact]
    public void What_the_service_said_is_told_and_after_the_second_time_that_it_will_go_on()
    {
        const string Reason = "the database has seen term 6";
        var state = ThreeCandidates().Lead("a").Apply(new Command.Vacate("e", 1, VacancyCause.ServiceFailed, Reason, 30_000));

        AssertReport(state, $"leader service failed: {Reason}; the next leader is being chosen", "explain e");

        state.Lead("b").Apply(new Command.Vacate("e", 2, VacancyCause.ServiceFailed, Reason, 30_000));

        AssertReport(state, "the next one will probably fail as well", "explain e");
        Assert.Equal(Reason, state.Election.Quarantined["b"].Reason);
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
