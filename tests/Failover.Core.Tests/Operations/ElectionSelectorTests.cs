namespace Failover.Core.Tests.Operations;

public sealed class ElectionSelectorTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static readonly ClusterStatus Status = new()
    {
        ClusterId = "c",
        Member = "n1",
        HasSession = true,
        Index = 1,
        AuditCount = 0,
        AuditHead = "",
        Members = [new MemberStatus { Name = "n1", ClusterAddress = "" }, new MemberStatus { Name = "idle", ClusterAddress = "" }],
        Elections =
        [
            Led("billing", "n1") with { Pause = new Pause(new OperatorNote("ann", "why", "key"), null) },
            Led("jobs~a", "n1"),
            .. new PartitionSet("orders", 2).Partitions.Select(item => Led($"p{item.Index}", "n2") with { Partition = item }),
            Led("reports", "left") with { Leader = null },
        ],
    };

    [Theory]
    [InlineData(null, null, null, "billing jobs~a p0 p1 reports")]
    [InlineData("orders", null, null, "p0 p1")]
    [InlineData("jobs", null, null, "jobs~a")]
    [InlineData("jobs~*", null, null, "jobs~a")]
    [InlineData("JOBS~a", null, null, "jobs~a")]
    [InlineData("J*~a", null, null, "jobs~a")]
    [InlineData(" Billing, p? ,", null, null, "billing p0 p1")]
    [InlineData("*s", "N1", null, "jobs~a")]
    [InlineData(null, "left", "vacant", "reports")]
    [InlineData(null, "idle", null, "")]
    [InlineData(null, "n1", "Paused", "billing")]
    [InlineData("*", null, "awaiting-approval", "")]
    public void An_election_must_match_every_criterion(string? name, string? member, string? state, string expected)
    {
        var selector = new ElectionSelector { Names = name is null ? [] : [name], Member = member, State = state };

        Assert.Equal(expected, string.Join(' ', selector.Select(Status, Token).Select(election => election.Name)));
        Assert.Equal(selector.Select(Status, Token), Status.Elections.Where(selector.Matches));
    }

    [Theory]
    [InlineData("billing,order", null, null, OperatorOutcome.NotFound, "name", "order")]
    [InlineData("jobs~A", null, null, OperatorOutcome.NotFound, "name", "jobs~A")]
    [InlineData("jobs~A*", null, null, OperatorOutcome.NotFound, "name", "jobs~A*")]
    [InlineData("*A", null, null, OperatorOutcome.NotFound, "name", "*A")]
    [InlineData("x*", null, null, OperatorOutcome.NotFound, "name", "x*")]
    [InlineData(" , ", null, "led", OperatorOutcome.Invalid, "name", "")]
    [InlineData("a\nb", null, null, OperatorOutcome.Invalid, "name", "a\nb")]
    [InlineData(null, "n9", null, OperatorOutcome.NotFound, "member", "n9")]
    [InlineData(null, "", null, OperatorOutcome.Invalid, "member", "")]
    [InlineData(null, null, "down", OperatorOutcome.Invalid, "state", "down")]
    public void A_mistake_is_reported_instead_of_changing_the_selection(
        string? name, string? member, string? state, OperatorOutcome outcome, string field, string value)
    {
        var selector = new ElectionSelector { Names = name is null ? [] : [name], Member = member, State = state };

        var error = Assert.Throws<ElectionSelectorException>(() => selector.Select(Status, Token));

        Assert.Equal((outcome, field, value), (error.Outcome, error.Field, error.Value));
    }

    [Fact]
    public void Wildcards_are_limited_and_all_needs_no_election()
    {
        var many = new ElectionSelector { Names = [.. Enumerable.Repeat("b*", 101)] };

        Assert.Equal(OperatorOutcome.Invalid, Assert.Throws<ElectionSelectorException>(() => many.Select(Status, Token)).Outcome);
        Assert.Empty(ElectionSelector.All.Select(Status with { Elections = [] }, Token));
        Assert.Equal(ElectionSelector.All, new ElectionSelector { Names = ["*"] });
    }

    [Fact]
    public void A_key_selects_neither_another_key_nor_its_own_election()
    {
        var status = Status with { Elections = [Led("tenant~_41cme", "n1"), Led("tenant~acme", "n1")] };
        var selector = new ElectionSelector { Names = ["tenant~Acme"] };

        Assert.DoesNotContain(status.Elections, selector.Matches);
        var error = Assert.Throws<ElectionSelectorException>(() => selector.Select(status, Token));
        Assert.Contains("'tenant~_41cme'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Wildcards_match_as_they_do_in_file_names()
    {
        var random = new Random(1);
        for (var run = 0; run < 20_000; run++)
        {
            var pattern = random.GetString("aAb.**?", random.Next(1, 7));
            var name = random.GetString("aAb.", random.Next(1, 9));

            var expected = System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(pattern, name);
            Assert.True(expected == new WildcardPattern(pattern).Matches(name), $"{pattern} and {name}");
        }
    }

    [Fact]
    public void A_pattern_that_would_need_backtracking_is_matched_at_the_longest_name()
    {
        var name = new string('a', 100);

        Assert.False(new WildcardPattern(string.Concat(Enumerable.Repeat("*a", 49)) + "*b").Matches(name));
        Assert.True(new WildcardPattern(new string('?', 100)).Matches(name));
        Assert.False(new WildcardPattern(new string('?', 228)).Matches(name));
    }

    [Theory]
    [InlineData("billing")]
    [InlineData("x*")]
    public void Matching_ends_when_it_is_cancelled(string name) => Assert.Throws<OperationCanceledException>(
        () => new ElectionSelector { Names = [name] }.Select(Status, new CancellationToken(canceled: true)));

    private static ElectionStatus Led(string name, string leader) => new()
    {
        Name = name,
        Term = 1,
        Leader = new LeaderInfo(leader, 1, null, new Dictionary<string, string>()),
        Cause = VacancyCause.FirstElection,
        Since = default,
        Policy = PromotionPolicy.Automatic,
        Candidates = [],
        History = [new TermRecord(1, new SessionId(leader, 1), VacancyCause.FirstElection, default)],
    };
}
