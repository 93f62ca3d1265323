using Failover.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Http;

/// <summary>Any member's address will do, and a command takes effect once.</summary>
public sealed class ServerChoiceTests
{
    [Fact]
    public async Task A_dead_member_is_skipped()
    {
        await using var dead = await FakeMember.StartAsync();
        await using var alive = await FakeMember.StartAsync();
        var tool = new Tool(dead, alive);
        await dead.KillAsync();

        Assert.Equal(0, await tool.RunAsync("status"));

        Assert.Single(alive.Received);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(502)]
    [InlineData(503)]
    [InlineData(504)]
    public async Task An_unavailable_member_is_skipped_with_the_same_key(int status)
    {
        await using var first = await FakeMember.StartAsync();
        await using var second = await FakeMember.StartAsync();
        first.Always("POST elections/dispatcher/resume", Reply.Problem(status, OperatorOutcome.Unavailable, "no coordinator"));
        var tool = new Tool(first, second);

        Assert.Equal(0, await tool.RunAsync("resume", "dispatcher"));

        Assert.Equal(Assert.Single(first.Acts).Key, Assert.Single(second.Acts).Key);
    }

    [Fact]
    public async Task A_broken_connection_is_retried_with_the_same_key()
    {
        await using var first = await FakeMember.StartAsync();
        await using var second = await FakeMember.StartAsync();
        first.Always("POST elections/dispatcher/resume", Reply.Cut());
        var tool = new Tool(first, second);

        Assert.Equal(0, await tool.RunAsync("resume", "dispatcher"));

        Assert.Equal(Assert.Single(first.Acts).Key, Assert.Single(second.Acts).Key);
    }

    [Fact]
    public async Task Retries_round_robin_until_a_member_decides()
    {
        await using var first = await FakeMember.StartAsync();
        await using var second = await FakeMember.StartAsync();
        var busy = Reply.Problem(503, OperatorOutcome.Unavailable, "no coordinator");
        first.Once("POST elections/dispatcher/resume", busy).Once("POST elections/dispatcher/resume", busy);
        second.Once("POST elections/dispatcher/resume", busy).Once("POST elections/dispatcher/resume", busy);
        var tool = new Tool(first, second);

        Assert.Equal(0, await tool.RunAsync("resume", "dispatcher", "--idempotency-key", "mine"));

        Assert.Equal(["mine"], first.Acts.Concat(second.Acts).Select(act => act.Key!).Distinct());
        Assert.Equal(5, first.Acts.Count + second.Acts.Count);
    }

    [Fact]
    public async Task A_member_that_hangs_does_not_use_up_the_time_of_the_others()
    {
        await using var hung = await FakeMember.StartAsync();
        await using var alive = await FakeMember.StartAsync();
        hung.Always("GET status", Reply.Hang());
        var clock = new ManualTime();
        var tool = new Tool(hung, alive) { Clock = clock };

        var run = tool.RunAsync("status", "--timeout", "6s");
        await clock.PassAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(0, await run);
    }

    [Fact]
    public async Task A_read_goes_to_the_next_member_after_a_second_and_keeps_the_first()
    {
        await using var slow = await FakeMember.StartAsync();
        await using var hung = await FakeMember.StartAsync();
        var asked = new TaskCompletionSource();
        hung.Always("GET status", context =>
        {
            asked.SetResult();
            return Reply.Hang()(context);
        });
        slow.Always("GET status", async context =>
        {
            // It responds after the second request was sent, and its response is still used.
            await asked.Task;
            await Reply.Json(new FakeCluster().Status, FailoverJson.Default.ClusterStatus)(context);
        });
        var clock = new ManualTime();
        var tool = new Tool(slow, hung) { Clock = clock };

        var run = tool.RunAsync("members", "--timeout", "1h");
        await clock.PassAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(0, await run);
        Assert.Single(slow.Received);
        Assert.Equal("", tool.Error.Text);
    }

    [Fact]
    public async Task Skipped_members_are_reported()
    {
        await using var hung = await FakeMember.StartAsync();
        await using var alive = await FakeMember.StartAsync();
        hung.Always("GET status", Reply.Hang());
        var clock = new ManualTime();
        var tool = new Tool(hung, alive) { Clock = clock };

        var run = tool.RunAsync("members", "--timeout", "1h");
        await clock.PassAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(0, await run);
        Assert.Contains($"{hung.Url}/failover: no response yet; another member responded", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_reachable_member_exits_with_3_and_names_each()
    {
        using var firstPort = Refusing(out var first);
        using var secondPort = Refusing(out var second);
        var tool = new Tool();

        Assert.Equal(3, await tool.RunAsync("status", "-s", first, "-s", second));

        Assert.Contains("No member could be reached.", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains($"{first}/failover: ", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains($"{second}/failover: ", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_outcome_is_reported_with_its_key()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("POST elections/dispatcher/resume", Reply.Problem(504, OperatorOutcome.Unknown, "no answer in time"));
        var clock = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(20) };
        var tool = new Tool(member) { Clock = clock };

        Assert.Equal(3, await tool.RunAsync("resume", "dispatcher", "--timeout", "30s"));

        Assert.Contains("It may have been done", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains($"failover resume dispatcher --timeout 30s --idempotency-key {member.Acts[0].Key}", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_timeout_without_a_decision_exits_with_3()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("POST elections/dispatcher/resume", Reply.Problem(503, OperatorOutcome.Unavailable, "no coordinator; n1 and n2 are missing"));
        var clock = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(20) };
        var tool = new Tool(member) { Clock = clock };

        Assert.Equal(3, await tool.RunAsync("resume", "dispatcher"));

        Assert.Contains("No member could process the request", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("n1 and n2 are missing", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_path_of_the_url_is_used_as_it_is()
    {
        await using var member = await FakeMember.StartAsync(prefix: "/ops/cluster");

        Assert.Equal(0, await new Tool().RunAsync("status", "--server", $"{member.Url}/ops/cluster/"));

        Assert.Equal("/ops/cluster/status", Assert.Single(member.Received).Path);
    }

    [Fact]
    public async Task The_token_is_sent_and_redirects_are_not_followed()
    {
        await using var other = await FakeMember.StartAsync();
        await using var member = await FakeMember.StartAsync();
        member.Always("GET elections/dispatcher", context =>
        {
            context.Response.Redirect($"{other.Url}/failover/elections/dispatcher");
            return Task.CompletedTask;
        });
        var tool = new Tool(member).With("FAILOVER_TOKEN", "secret");

        Assert.Equal(0, await tool.RunAsync("status"));
        Assert.Equal(1, await tool.RunAsync("elections", "dispatcher"));

        Assert.NotEmpty(member.Received);
        Assert.All(member.Received, request => Assert.Equal("Bearer secret", request.Headers["Authorization"]));
        Assert.Empty(other.Received);
        Assert.Contains("redirects to", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("FAILOVER_TOKEN", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_redirect_without_a_token_names_the_variable()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET elections/dispatcher", context =>
        {
            context.Response.Redirect("/sign-in");
            return Task.CompletedTask;
        });
        var tool = new Tool(member);

        Assert.Equal(1, await tool.RunAsync("elections", "dispatcher"));

        Assert.Contains("redirects to /sign-in", tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("FAILOVER_TOKEN", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_challenge_that_names_a_sign_in_page_is_no_redirect()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET elections/dispatcher", context =>
        {
            context.Response.StatusCode = 401;
            context.Response.Headers.Location = "/sign-in";
            return Task.CompletedTask;
        });
        var tool = new Tool(member).With("FAILOVER_TOKEN", "secret");

        Assert.NotEqual(0, await tool.RunAsync("elections", "dispatcher"));

        Assert.Contains("Check the token", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("redirects", tool.Error.Text, StringComparison.Ordinal);
    }

    /// <summary>A reserved port that refuses connections.</summary>
    private static ReservedPort Refusing(out string url)
    {
        var port = new ReservedPort();
        url = $"http://127.0.0.1:{port.Number}";
        return port;
    }
}
