namespace Failover.Cli.Tests.Http;

/// <summary>Common web application firewalls reject a request without a user agent.</summary>
public sealed class UserAgentTests
{
    [Fact]
    public async Task Queries_and_commands_name_Failover()
    {
        await using var member = await FakeMember.StartAsync(new FakeCluster { Election = FakeCluster.Vacant() });

        Assert.Equal(0, await new Tool(member).RunAsync("approve", "dispatcher", "--yes"));

        Assert.Equal(["GET", "POST"], member.Received.Select(request => request.Method).Distinct());
        Assert.All(member.Received, request => Assert.Equal("Failover-CLI", request.Headers["User-Agent"]));
    }

    [Fact]
    public async Task The_event_stream_names_Failover()
    {
        await using var member = await FakeMember.StartAsync();
        using var stop = new CancellationTokenSource();
        var run = new Tool(member).RunUntilAsync(stop.Token, "watch");

        await member.Events.Connections.ReadAsync(TestContext.Current.CancellationToken);
        await stop.CancelAsync();
        await run;

        Assert.Contains(member.Received, request => request.Path.EndsWith("/events", StringComparison.Ordinal));
        Assert.All(member.Received, request => Assert.Equal("Failover-CLI", request.Headers["User-Agent"]));
    }
}
