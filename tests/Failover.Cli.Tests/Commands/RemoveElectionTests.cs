using Failover.Cli.Errors;

namespace Failover.Cli.Tests.Commands;

public sealed class RemoveElectionTests
{
    private const string Route = "POST elections/dispatcher/remove";
    private const string Outlook = "dispatcher is removed";

    [Theory]
    [InlineData("y", 0, 2)]
    [InlineData("n", 1, 1)]
    public async Task The_outlook_precedes_the_prompt(string answer, int code, int requests)
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(Route, context => Reply.Done($"would be done: {Outlook}")(context));
        var tool = new Tool(member) { Answer = answer };

        Assert.Equal(code, await tool.RunAsync("remove-election", "Dispatcher", "--reason", "renamed"));

        Assert.Matches($@"(?s)Would be done: {Outlook}\..*is final.*needs no approval.*Remove dispatcher\? \[y/N\]", tool.Error.Text);
        Assert.Equal(requests, member.Acts.Count);
        Assert.Equal("""{"reason":"renamed","dryRun":true}""", member.Acts[0].Body);
    }

    [Fact]
    public async Task An_election_in_use_is_rejected_without_a_prompt()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always(Route, Reply.Problem(409, OperatorOutcome.Conflict, "dispatcher is in use by n1"));
        var tool = new Tool(member) { Answer = "y" };

        Assert.Equal(4, await tool.RunAsync("remove-election", "dispatcher", "--reason", "renamed"));

        Assert.Contains("is in use by n1", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("[y/N]", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_name_is_required_even_if_there_is_only_one_election()
    {
        await using var member = await FakeMember.StartAsync();

        Assert.Equal(ExitCode.Usage, await new Tool(member).RunAsync("remove-election", "--reason", "renamed", "--yes"));

        Assert.Empty(member.Acts);
    }
}
