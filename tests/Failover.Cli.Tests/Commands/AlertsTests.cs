namespace Failover.Cli.Tests.Commands;

/// <summary><c>alerts test</c>: each member sends one, whatever the number of its addresses.</summary>
public sealed class AlertsTests
{
    private const string Route = "POST alerts/test";

    [Fact]
    public async Task Each_member_sends_one_and_those_that_cannot_are_named()
    {
        await using var first = await FakeMember.StartAsync(new FakeCluster { Self = "n1" });
        await using var again = await FakeMember.StartAsync(new FakeCluster { Self = "n1" });
        await using var second = await FakeMember.StartAsync(new FakeCluster { Self = "n2" });
        first.Always(Route, Answer("n1", problem: null));
        second.Always(Route, Answer("n2", "it answered 404 (no_service)"));
        var tool = new Tool(first, again, second);

        Assert.Equal(1, await tool.RunAsync("alerts", "test"));

        Assert.Single(first.Acts);
        Assert.Empty(again.Acts);
        Assert.Contains("accepted", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("it answered 404 (no_service)", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("n3", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("--server", tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("2 of 3 members", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_member_can_be_named()
    {
        await using var first = await FakeMember.StartAsync(new FakeCluster { Self = "n1" });
        await using var second = await FakeMember.StartAsync(new FakeCluster { Self = "n2" });
        second.Always(Route, Answer("n2", problem: null));

        Assert.Equal(0, await new Tool(first, second).RunAsync("alerts", "test", "N2"));

        Assert.Empty(first.Acts);
        Assert.Single(second.Acts);
    }

    private static Microsoft.AspNetCore.Http.RequestDelegate Answer(string member, string? problem) => Reply.Json(
        new AlertTest { Member = member, Receivers = [new AlertTestResult { Receiver = "The webhook at hooks.example", Problem = problem }] },
        FailoverJson.Default.AlertTest);
}
