using Failover.Shared;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Shared;

public sealed class DisplayTextTests
{
    [Theory]
    [InlineData("web1#2 opened", "web1 started a new session")]
    [InlineData("closed: it said goodbye", "closed: the member shut down")]
    [InlineData("request 7 proposes nobody: no candidate is eligible now.", "request 7 has no eligible candidate.")]
    [InlineData("n2 cannot lead e: it reports itself unfit: it said goodbye", "n2 cannot lead e: it is unhealthy: it said goodbye")]
    [InlineData("n4 got a vote; n1, n4 vote, and neither may fail", "n4 became a voter; the voters are n1, n4, and neither may fail")]
    [InlineData(
        "n1, n2, n3 vote, and 1 of 3 may fail; now n1 alone votes, and must not fail",
        "the voters are n1, n2, n3, and 1 of 3 may fail; now n1 is the only voter, and must not fail")]
    [InlineData(
        "no other candidate of e is eligible: b: it has no session; c: it does not hear the coordinator",
        "no other candidate of e is eligible: b: it has no session; c: it receives no messages from the coordinator")]
    [InlineData(
        "a, b vote, and neither may fail; now a alone votes, and must not fail; b is recorded at b:1",
        "the voters are a, b, and neither may fail; now a is the only voter, and must not fail; b is recorded at b:1")]
    public void A_recorded_text_is_reworded(string recorded, string shown) => Assert.Equal(shown, DisplayText.Of(recorded));

    [Theory]
    [InlineData("")]
    [InlineData(".")]
    [InlineData("ticket #12 opened")]
    [InlineData("note: {0} @ * ~; now or never")]
    [InlineData("the vendor thinks it said goodbye")]
    public void Any_other_text_is_unchanged(string text) => Assert.Equal(text, DisplayText.Of(text));

    [Fact]
    public void Every_template_formats_a_text_that_matches_it() => Assert.All(RecordedTexts.Templates, template =>
        Assert.NotNull(template.Apply(template.Pattern.Replace('@', 'x').Replace('*', 'y').Replace('~', 'z'), nested => nested)));

    [Fact]
    public void The_final_wording_of_every_template_is_not_reworded_again() => Assert.All(RecordedTexts.Templates, template =>
    {
        var shown = DisplayText.Of(template.Pattern.Replace('@', 'x').Replace('*', 'y').Replace('~', 'z'));
        Assert.Equal(shown, DisplayText.Of(shown));
    });

    [Theory]
    [InlineData("no renewal for 2040 ms")]
    [InlineData("the lease was not renewed for 2040 ms")]
    [InlineData("it said goodbye")]
    [InlineData("the member shut down")]
    [InlineData("its process has exited")]
    public void The_end_of_a_deposed_leaders_session_is_recognized_in_the_wording_of_any_release(string reason) =>
        Assert.Equal("leadership ended by an operator", DisplayText.Vacancy(VacancyCause.Operator, reason));

    [Fact]
    public void An_operators_reason_is_not_reworded()
    {
        var log = ThreeCandidates().Apply(new Command.SetPause("e", Operator("ann", "k", "PR#12 opened"), null));

        Assert.Equal("PR#12 opened", DisplayText.Explanation(log.State.Audit.Newest));
    }

    [Fact]
    public void A_reason_that_is_also_the_detail_is_shown_once()
    {
        var log = ThreeCandidates().Apply(new Command.SetPause("e", Operator("ann", "k", "worn disk"), null));

        Assert.Equal("worn disk", DisplayText.Explanation(log.State.Audit.Newest with { Detail = "worn disk" }));
    }

    [Fact]
    public void A_deposed_leaders_next_session_is_not_shown_as_the_reason()
    {
        var log = ThreeCandidates().Lead("a").Apply(new Command.Depose(Id("a"), "e", By("k")), new Command.OpenSession(Session("a", 2)));

        var vacated = log.State.Audit.Records.Last(record => record.Verb == "vacated");
        Assert.Equal(("a#2 opened", "leadership ended by an operator"), (vacated.Reason, DisplayText.Explanation(vacated)));
    }

    [Fact]
    public void The_closed_session_of_a_standby_is_not_attributed_to_a_leader()
    {
        var log = ThreeCandidates().Lead("a").Apply(
            new Command.CloseSession(Id("b"), VacancyCause.Goodbye, "the member shut down"), new Command.OpenSession(Session("c", 2)));

        var closed = log.State.Audit.Records.Where(record => record.Verb == "session-closed");
        Assert.Equal(["the member shut down", "c started a new session"], closed.Select(DisplayText.Explanation));
    }

    [Theory]
    [InlineData(0.42, "0.4 ms")]
    [InlineData(999.7, "1 s")]
    [InlineData(3086.5, "3.1 s")]
    [InlineData(125_000, "2 min 5 s")]
    public void A_duration_has_a_readable_precision(double milliseconds, string shown) =>
        Assert.Equal(shown, DisplayText.Duration(milliseconds));
}
