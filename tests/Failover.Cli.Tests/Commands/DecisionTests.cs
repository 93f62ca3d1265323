using System.Text.Json;

namespace Failover.Cli.Tests.Commands;

/// <summary>Decisions name the revision that was shown.</summary>
public sealed class DecisionTests
{
    [Fact]
    public async Task Approval_shows_the_evidence_prompts_and_sends_the_revision_shown()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant(revision: 3) });
        var tool = new Tool(member) { Answer = "yes" };

        Assert.Equal(0, await tool.RunAsync("approve", "dispatcher"));

        Assert.Contains("the policy asks for one operator's approval", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("Approve request 7, revision 3: promote n2 in dispatcher?", tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal("""{"request":7,"revision":3}""", Assert.Single(member.Acts).Body);
    }

    [Fact]
    public async Task A_request_that_is_revised_during_the_prompt_is_rejected()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Vacant(revision: 3) };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST elections/dispatcher/approve", context =>
        {
            cluster.Election = FakeCluster.Vacant(revision: 4, candidate: "n3");
            return Reply.Problem(412, OperatorOutcome.Stale, "revision 3 has moved on")(context);
        });
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher", "--server", member.Url, "--token", "secret", "--reason", "looks right"));

        Assert.Equal(3, (int)Assert.Single(member.Acts).Json["revision"]!);
        Assert.Contains("revision 4: promote n3#3", tool.Out.Text.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.EndsWith($"  failover approve dispatcher --server {member.Url} --reason 'looks right' --request 7 --revision 4\n", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", tool.Error.Text + tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task JSON_output_also_contains_the_command_to_repeat()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant(revision: 4) });
        member.Always("POST elections/dispatcher/reject", Reply.Problem(412, OperatorOutcome.Stale, "revision 3 has moved on"));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("reject", "dispatcher", "--request", "7", "--revision", "3", "--reason", "x", "--yes", "-o", "json"));

        using var json = JsonDocument.Parse(tool.Error.Text);
        Assert.Contains(
            "failover reject dispatcher --reason x --output json --request 7 --revision 4",
            json.RootElement.GetProperty("next").EnumerateArray().Select(next => next.GetString()));
    }

    [Theory]
    [InlineData("approve")]
    [InlineData("reject")]
    public async Task An_unconfirmed_decision_is_retried_with_the_same_revision_and_key(string verb)
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant(revision: 3) });
        member.Always($"POST elections/dispatcher/{verb}", Reply.Problem(504, OperatorOutcome.Unknown, "no answer within 10 s"));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync(verb, "dispatcher", "--reason", "x", "--yes", "--timeout", "1s"));

        Assert.EndsWith(
            $" --request 7 --revision 3 --idempotency-key {member.Acts[0].Key} --yes\n", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_objection_is_shown_in_the_row_of_its_candidate()
    {
        var vacant = FakeCluster.Vacant(candidate: "n3");
        var evidence = vacant.Request!.Evidence with
        {
            IsOldLeaderReplaced = true,
            Candidates = [FakeCluster.Candidate("n2", 1), FakeCluster.Candidate("n3", 2)],
        };
        vacant = vacant with
        {
            Request = vacant.Request with { Evidence = evidence },
            PassedOver = [new PassedOver(new Sessions.SessionId("n2", 3), "rejected by alice: back in two minutes")],
        };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = vacant });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("requests", "dispatcher"));

        Assert.StartsWith("dispatcher has had no leader for 3m 0s.\n", tool.Out.Text, StringComparison.Ordinal);
        Assert.Matches("n2 +1 .*rejected by alice: back in two minutes", tool.Out.Text);
        Assert.Contains("its process has exited, and a new one at its address is about to join", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("approve dispatcher", RequestTimeoutAction.Promote, "timeout: after 40s a request will promote its candidate")]
    [InlineData("reject dispatcher --reason slow", RequestTimeoutAction.Withdraw, "timeout: after 40s a request will be withdrawn")]
    [InlineData("requests dispatcher", RequestTimeoutAction.Escalate, "timeout: after 40s a request will be escalated")]
    [InlineData("requests", RequestTimeoutAction.Promote, "Timeout for 1 request: after 40s a request will promote its candidate")]
    [InlineData("approve --all", RequestTimeoutAction.Promote, "Timeout for 1 request: after 40s a request will promote its candidate")]
    public async Task The_evidence_names_the_timeout_and_its_action(string line, RequestTimeoutAction action, string expected)
    {
        var policy = new PromotionPolicy(PromotionPolicy.OperatorApprovedName, RequestTimeoutMs: 40_000, OnRequestTimeout: action);
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() with { Policy = policy } });
        var tool = new Tool(member) { Answer = "n" };

        await tool.RunAsync(line.Split(' '));

        Assert.Contains(expected, tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("requests dispatcher")]
    [InlineData("requests")]
    public async Task The_evidence_names_no_timeout_if_the_policy_has_none(string line)
    {
        var election = FakeCluster.Vacant() with { Policy = new PromotionPolicy(PromotionPolicy.OperatorApprovedName) };
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = election });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));

        Assert.DoesNotContain("timeout", tool.Out.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Without_an_open_request_the_leader_is_reported()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher", "--yes"));

        Assert.Empty(member.Acts);
        Assert.Contains("no open promotion request", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("n1#4 leads in term 5", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Approval_fails_without_an_eligible_candidate()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant(candidate: null) });
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher", "--yes"));

        Assert.Empty(member.Acts);
        Assert.Contains("--candidate", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_loser_of_a_race_sees_the_winner()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Vacant() };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Always("POST elections/dispatcher/approve", context =>
        {
            cluster.Election = FakeCluster.Led("n3", 6);
            return Reply.Problem(409, OperatorOutcome.Conflict, "bob approved n3 before")(context);
        });
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("approve", "dispatcher", "--yes"));

        Assert.Contains("bob approved n3 before.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("n3#4 leads in term 6", tool.Error.Text, StringComparison.Ordinal);
    }
}
