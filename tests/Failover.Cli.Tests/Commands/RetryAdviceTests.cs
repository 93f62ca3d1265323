namespace Failover.Cli.Tests.Commands;

/// <summary>The commands that the CLI prints after an unknown outcome keep the idempotency key, so none takes effect twice.</summary>
public sealed class RetryAdviceTests
{
    private const string HandOver = "POST elections/dispatcher/hand-over";

    [Theory]
    [InlineData("--yes")]
    [InlineData("-y")]
    public async Task The_retry_of_a_script_runs_without_a_terminal(string yes)
    {
        await using var member = await StartUnconfirmingAsync();
        var first = new Tool(member);
        Assert.Equal(3, await first.RunAsync("hand-over", "dispatcher", yes, "--timeout", "1s"));
        member.Always(HandOver, Reply.Done());

        Assert.Equal(0, await new Tool(member).RunAsync(SuggestionOf(first)));

        Assert.Single(member.Acts.DistinctBy(act => act.Key));
    }

    [Fact]
    public async Task A_retry_never_adds_yes_and_keeps_its_key_if_it_is_run_without_a_terminal()
    {
        await using var member = await StartUnconfirmingAsync();
        var first = new Tool(member) { Answer = "y" };
        Assert.Equal(3, await first.RunAsync("hand-over", "dispatcher", "--timeout", "1s"));
        Assert.DoesNotContain("--yes", SuggestionOf(first));
        member.Always(HandOver, Reply.Done());

        var second = new Tool(member);
        Assert.Equal(2, await second.RunAsync(SuggestionOf(first)));
        Assert.Equal(0, await new Tool(member).RunAsync(SuggestionOf(second)));

        Assert.Single(member.Acts.DistinctBy(act => act.Key));
    }

    [Theory]
    [InlineData("hand-over dispatcher", "hand-over dispatcher --yes")]
    [InlineData("resign dispatcher --yes --idempotency-key mine", "resign dispatcher --reason why")]
    public async Task Other_suggestions_have_no_key(string line, string suggestion)
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member);

        Assert.Equal(2, await tool.RunAsync(line.Split(' ')));

        Assert.Equal(suggestion.Split(' '), SuggestionOf(tool));
    }

    private static async Task<FakeMember> StartUnconfirmingAsync() =>
        (await FakeMember.StartAsync()).Always(HandOver, Reply.Problem(504, OperatorOutcome.Unknown, "no response in time"));

    /// <summary>Returns the arguments of the command in the error's last line.</summary>
    private static string[] SuggestionOf(Tool tool) => tool.Error.Text.TrimEnd().Split("  failover ")[^1].Split(' ');
}
