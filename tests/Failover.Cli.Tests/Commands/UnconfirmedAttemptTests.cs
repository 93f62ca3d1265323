using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary>A command reports its outcome from all its attempts and batches, and not from the last response alone.</summary>
public sealed class UnconfirmedAttemptTests
{
    private const string Resume = "POST elections/dispatcher/resume";
    private const string BulkPause = "POST bulk/pause";
    private const string Balance = "POST balance";

    private static readonly RequestDelegate TimedOut = Reply.Problem(504, OperatorOutcome.Unknown, "no response in time");

    [Theory]
    [InlineData(401, """{"detail":"sign in"}""", 3, "Unknown")]
    [InlineData(404, """{"detail":"there is no such election","outcome":"NotFound"}""", 3, "Unknown")]
    [InlineData(412, """{"detail":"nothing was approved","outcome":"Stale","key":"k","field":"expectedPlan"}""", 3, "Unknown")]
    [InlineData(409, """{"detail":"it is not paused","outcome":"Conflict","key":"k"}""", 4, "Conflict")]
    public async Task A_rejected_retry_is_final_only_if_it_is_the_recorded_result(int status, string problem, int code, string outcome)
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Resume, TimedOut).Once(Resume, Reply.Text(problem, "application/problem+json", status));
        var tool = new Tool(member);

        Assert.Equal(code, await tool.RunAsync("resume", "dispatcher", "--output", "json"));

        Assert.Equal(outcome, (string?)JsonNode.Parse(tool.Error.Text)!["outcome"]);
    }

    [Theory]
    [InlineData(OperatorOutcome.Unavailable)]
    [InlineData(OperatorOutcome.NotFound)]
    [InlineData(OperatorOutcome.Conflict)]
    public async Task An_election_that_fails_in_the_retry_of_a_batch_is_unconfirmed(OperatorOutcome retry)
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(BulkPause, TimedOut).Once(BulkPause, Bulk(retry));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("pause", "dis*", "--reason", "x", "--yes"));

        Assert.Contains("Unconfirmed: 1 of 1 election.", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Not paused", tool.Out.Text + tool.Error.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "Unconfirmed: 1 of 1 election.")]
    [InlineData(true, "Not paused: 1 of 1 election.")]
    public async Task An_election_without_a_result_is_unconfirmed_except_in_a_dry_run(bool isDryRun, string summary)
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(BulkPause, Bulk(OperatorOutcome.Unknown));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("pause", "dis*", "--reason", "x", isDryRun ? "--dry-run" : "--yes"));

        Assert.Contains(summary, tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal(!isDryRun, tool.Out.Text.Contains("Unconfirmed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(503, "the connection to the upstream was reset", "--yes", "Unconfirmed")]
    [InlineData(503, "", "--yes", "Unconfirmed")]
    [InlineData(503, """{"title":"Service Unavailable"}""", "--yes", "Unconfirmed")]
    [InlineData(503, """{"detail":"no coordinator","outcome":"Unavailable"}""", "--yes", "Not paused")]
    [InlineData(429, "slow down", "--yes", "Not paused")]
    [InlineData(503, "the connection to the upstream was reset", "--dry-run", "Not paused")]
    public async Task A_503_is_retried_and_is_certain_only_if_it_has_an_outcome(int status, string body, string option, string verdict)
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(BulkPause, Reply.Text(body, "text/plain", status));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("pause", "dis*", "--reason", "x", option, "--timeout", "1s"));

        Assert.Contains($"{verdict}: 1 of 1 election.", tool.Error.Text, StringComparison.Ordinal);
        Assert.True(member.Acts.Count > 1, "The command was not retried.");
    }

    [Fact]
    public async Task A_dry_run_without_a_result_has_done_nothing()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(Resume, TimedOut);
        var tool = new Tool(member) { Clock = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(20) } };

        Assert.Equal(3, await tool.RunAsync("resume", "dispatcher", "--dry-run", "--timeout", "30s"));

        Assert.Contains("No member could process the request.", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("may have been done", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_balance_reports_its_first_batch_if_the_second_fails()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Balance, Moves(remaining: 5, OperatorOutcome.Done));
        member.Always(Balance, Reply.Problem(503, OperatorOutcome.Unavailable, "no coordinator"));
        var tool = new Tool(member) { Clock = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(20) } };

        Assert.Equal(3, await tool.RunAsync("balance", "--yes", "--timeout", "30s"));

        Assert.Contains("Done: 1 handover.", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("The balance stopped after 1 confirmed handover. No member", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_balance_whose_retry_finds_no_moves_does_not_report_that_none_were_needed()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Balance, TimedOut).Once(Balance, Moves(remaining: 0));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("balance", "--yes"));

        Assert.Contains("No further handover would improve the balance.", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("may have made handovers that are not counted", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_balance_whose_retry_finds_another_plan_has_an_unknown_outcome()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Balance, TimedOut).Once(Balance, Moves(remaining: 0, OperatorOutcome.Stale));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("balance", "--approve", "--yes"));

        Assert.Contains("1 handover may not have completed.", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unconfirmed_handover_determines_the_outcome_of_a_balance()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Balance, Moves(remaining: 0, OperatorOutcome.Stale, OperatorOutcome.Unknown));
        var tool = new Tool(member);

        Assert.Equal(3, await tool.RunAsync("balance", "--yes"));

        Assert.Contains("2 handovers may not have completed.", tool.Error.Text, StringComparison.Ordinal);
    }

    private static RequestDelegate Bulk(OperatorOutcome outcome) => Reply.Json(
        new BulkResult { Results = [new OperatorResult("k", outcome, "it failed", "dispatcher")] }, FailoverJson.Default.BulkResult);

    private static RequestDelegate Moves(int remaining, params OperatorOutcome[] outcomes)
    {
        var moves = outcomes.Select((outcome, index) => new BalanceMove($"job-{index}", 7, "n1", "n3")
        {
            Outcome = outcome,
            Problem = outcome == OperatorOutcome.Done ? null : "it failed",
        });
        var report = new BalanceReport { Moves = [.. moves], Remaining = remaining, LeftOut = [] };
        return Reply.Json(report, FailoverJson.Default.BalanceReport);
    }
}
