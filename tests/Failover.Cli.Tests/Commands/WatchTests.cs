using System.Text.Json;

namespace Failover.Cli.Tests.Commands;

public sealed class WatchTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Shows_the_state_and_then_the_changes()
    {
        var cluster = new FakeCluster(records: 3);
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch");

        Assert.Equal("3", await NextAsync(member));
        await member.Events.SendAsync(cluster.Status);
        await tool.Out.WaitForAsync("MEMBER");
        await member.Events.SendAsync(cluster.Append("crashed"));
        await tool.Out.WaitForAsync("#4 crashed dispatcher, term 4: n1#4 -> n2#3, by alice at 10.0.0.1 (because; vacant for 12.5 ms)");
        cluster.Election = FakeCluster.Vacant();
        await member.Events.SendAsync(cluster.Status);
        await tool.Out.WaitForAsync("no leader (crash confirmed); the last term was 5");
        await tool.Out.WaitForAsync("failover approve dispatcher");

        await stop.CancelAsync();
        Assert.Equal(130, await run);
    }

    [Fact]
    public async Task A_selector_shows_the_change_that_ends_a_match_and_no_other_election()
    {
        var cluster = new FakeCluster(records: 3);
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch", "disp*", "--member", "n1");

        await NextAsync(member);
        await member.Events.SendAsync(cluster.Status);
        await member.Events.SendAsync(cluster.Append("crashed", "billing"));
        await member.Events.SendAsync(
            cluster.Status with { Elections = [cluster.Election with { Name = "billing" }, FakeCluster.Led("n2", 6)] });
        await tool.Out.WaitForAsync("dispatcher: n2#4 leads in term 6");

        await stop.CancelAsync();
        Assert.Equal(130, await run);
        Assert.DoesNotContain("billing", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resumes_at_another_member_without_repeating_a_record()
    {
        var cluster = new FakeCluster(records: 3);
        await using var first = await FakeMember.StartAsync(cluster);
        await using var second = await FakeMember.StartAsync(cluster);
        var tool = new Tool(first, second);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch", "-o", "json");

        Assert.Equal("3", await NextAsync(first));
        var fourth = cluster.Append("fourth");
        await first.Events.SendAsync(fourth);
        await tool.Out.WaitForAsync("fourth");
        await first.KillAsync();

        Assert.Equal("4", await NextAsync(second));
        await second.Events.SendAsync(fourth);
        await second.Events.SendAsync(cluster.Append("fifth"));
        await tool.Out.WaitForAsync("fifth");

        await stop.CancelAsync();
        Assert.Equal(130, await run);
        var lines = tool.Out.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal([4, 5], lines.Select(line => JsonElement.Parse(line).GetProperty("audit").GetProperty("number").GetInt64()));
    }

    [Fact]
    public async Task Switches_away_from_a_partitioned_member()
    {
        var cluster = new FakeCluster(records: 3);
        await using var first = await FakeMember.StartAsync(cluster);
        await using var behind = await FakeMember.StartAsync(cluster);
        await using var third = await FakeMember.StartAsync(cluster);
        var tool = new Tool(first, behind, third);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch");
        await NextAsync(first);
        await first.Events.SendAsync(cluster.Status);
        await tool.Out.WaitForAsync("MEMBER");
        await first.KillAsync();

        await NextAsync(behind);
        await behind.Events.SendAsync(cluster.Status with { Index = 5, HasSession = false });

        await NextAsync(third);
        await tool.Error.WaitForAsync("the member is disconnected from the cluster; reconnecting to");
        await stop.CancelAsync();
        Assert.Equal(130, await run);
    }

    [Fact]
    public async Task Switches_away_from_an_unresponsive_member()
    {
        var cluster = new FakeCluster(records: 3);
        await using var silent = await FakeMember.StartAsync(cluster);
        await using var second = await FakeMember.StartAsync(cluster);
        var clock = new ManualTime();
        clock.SetUtcNow(FakeCluster.Now);
        var tool = new Tool(silent, second) { Clock = clock };
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch");
        await NextAsync(silent);
        await silent.Events.SendAsync(cluster.Status);
        await tool.Out.WaitForAsync("MEMBER");

        await clock.PassAsync(TimeSpan.FromSeconds(30));

        Assert.Equal("3", await NextAsync(second));
        await tool.Error.WaitForAsync("no data received for 30 s; reconnecting to");
        await stop.CancelAsync();
        Assert.Equal(130, await run);
    }

    [Fact]
    public async Task Shows_only_the_named_election()
    {
        var cluster = new FakeCluster(records: 3);
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "watch", "dispatcher");

        await NextAsync(member);
        await member.Events.SendAsync(cluster.Append("strange", "other"));
        await member.Events.SendAsync(cluster.Append("known"));
        await tool.Out.WaitForAsync("#5 known");

        await stop.CancelAsync();
        Assert.Equal(130, await run);
        Assert.DoesNotContain("strange", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_caller_without_access_fails_immediately()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET events", Reply.Text("", "text/plain", 401));
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("watch"));

        Assert.Contains("--token", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Following_the_audit_trail_starts_with_the_latest_records_and_survives_a_failover()
    {
        var cluster = new FakeCluster(records: 3);
        await using var first = await FakeMember.StartAsync(cluster);
        await using var second = await FakeMember.StartAsync(cluster);
        var tool = new Tool(first, second);
        using var stop = new CancellationTokenSource();
        var run = tool.RunUntilAsync(stop.Token, "audit", "list", "--follow", "--limit", "2", "-o", "json");

        Assert.Equal("3", await NextAsync(first));
        await first.Events.SendAsync(cluster.Append("fourth"));
        await tool.Out.WaitForAsync("fourth");
        await first.KillAsync();
        Assert.Equal("4", await NextAsync(second));
        await second.Events.SendAsync(cluster.Append("fifth"));
        await tool.Out.WaitForAsync("fifth");

        await stop.CancelAsync();
        Assert.Equal(130, await run);
        var lines = tool.Out.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal([2, 3, 4, 5], lines.Select(line => JsonElement.Parse(line).GetProperty("number").GetInt64()));
    }

    [Fact]
    public async Task Watch_ends_when_the_pipe_is_closed()
    {
        var cluster = new FakeCluster(records: 3);
        await using var member = await FakeMember.StartAsync(cluster);
        using var pipeline = ToolProcess.Start([.. ToolProcess.Cli, "watch", "-o", "json", "--timeout", "1m", "--server", member.Url]);
        await NextAsync(member);

        var ended = pipeline.WaitForExitAsync(TestContext.Current.CancellationToken);
        try
        {
            await member.Events.SendAsync(cluster.Append("first"));
            Assert.StartsWith("{", await pipeline.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken).SoonAsync(), StringComparison.Ordinal);
            pipeline.StandardOutput.Close();
            for (var sent = 0; sent < 3_000 && !ended.IsCompleted; sent++)
            {
                await member.Events.SendAsync(cluster.Append("more"));
                await Task.WhenAny(ended, Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, TestContext.Current.CancellationToken));
            }

            Assert.True(ended.IsCompleted, "The CLI kept running after the pipe was closed.");
        }
        finally
        {
            pipeline.Kill();
        }
    }

    private static async Task<string?> NextAsync(FakeMember member) =>
        await member.Events.Connections.ReadAsync(TestContext.Current.CancellationToken).AsTask().WaitAsync(Patience);
}
