using System.Text.Json;

namespace Failover.Cli.Tests.Commands;

public sealed class BalanceTests
{
    private const string Route = "POST balance";

    [Fact]
    public async Task Repeats_with_one_key_until_no_moves_remain()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Route, Answer(remaining: 1, Move("a"))).Once(Route, Answer(remaining: 0, Move("b")));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("balance", "--yes", "--reason", "n1 is back"));

        Assert.Equal(["""{"reason":"n1 is back"}""", """{"reason":"n1 is back"}"""], member.Acts.Select(act => act.Body));
        Assert.Single(member.Acts.Select(act => act.Key).Distinct());
        Assert.Contains("Done: 2 handovers.", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("Skipped (promotions require approval): billing.", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dry_run_lists_the_moves()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(Route, DryRun(Move("a", outcome: null)));
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("balance", "--dry-run"));

        Assert.Equal("""{"dryRun":true}""", Assert.Single(member.Acts).Body);
        Assert.Matches(@"a +n1 +n3", tool.Out.Text);
        Assert.Contains("Would be done: 1 handover.", tool.Out.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("y", 0, 2)]
    [InlineData("n", 1, 1)]
    public async Task A_terminal_user_sees_the_moves_and_is_prompted(string answer, int code, int acts)
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Route, DryRun(Move("a", outcome: null))).Once(Route, Answer(remaining: 0, Move("a")));
        var tool = new Tool(member) { Answer = answer };

        Assert.Equal(code, await tool.RunAsync("balance"));

        Assert.Contains("Perform 1 handover?", tool.Error.Text, StringComparison.Ordinal);
        Assert.Equal(acts, member.Acts.Count);
    }

    [Fact]
    public async Task There_is_no_prompt_without_moves()
    {
        await using var member = await FakeMember.StartAsync();
        member.Once(Route, DryRun()).Once(Route, Answer(remaining: 0));
        var tool = new Tool(member) { Answer = "n" };

        Assert.Equal(0, await tool.RunAsync("balance"));

        Assert.Contains("as balanced as possible", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_move_is_reported_and_ends_the_command()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(Route, Answer(remaining: 5, Move("a", OperatorOutcome.Conflict)));
        var tool = new Tool(member);

        Assert.Equal(4, await tool.RunAsync("balance", "--yes", "--output", "json"));

        Assert.Single(member.Acts);
        var report = JsonDocument.Parse(tool.Out.Text).RootElement;
        Assert.Equal(("a", "it was paused"), (report.GetProperty("moves")[0].GetProperty("election").GetString(), report.GetProperty("moves")[0].GetProperty("problem").GetString()));
        Assert.Contains("6 handovers did not complete", tool.Error.Text, StringComparison.Ordinal);
    }

    private static BalanceMove Move(string election, OperatorOutcome? outcome = OperatorOutcome.Done) =>
        new(election, 7, "n1", "n3") { Outcome = outcome, Problem = outcome is null or OperatorOutcome.Done ? null : "it was paused" };

    private static Microsoft.AspNetCore.Http.RequestDelegate DryRun(params BalanceMove[] moves) =>
        Reply.Json(new BalanceReport { Moves = moves, LeftOut = [], IsDryRun = true }, FailoverJson.Default.BalanceReport);

    private static Microsoft.AspNetCore.Http.RequestDelegate Answer(int remaining, params BalanceMove[] moves) => Reply.Json(
        new BalanceReport { Moves = moves, Remaining = remaining, LeftOut = [new BalanceExclusion("promotions require approval", ["billing"])] },
        FailoverJson.Default.BalanceReport);
}
