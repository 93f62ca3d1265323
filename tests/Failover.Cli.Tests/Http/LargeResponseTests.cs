using System.Net;
using System.Text.Json;
using Failover.Cli.Errors;
using Failover.Cli.Http;

namespace Failover.Cli.Tests.Http;

/// <summary>Commands request only what they need, and a large response is not an outage.</summary>
public sealed class LargeResponseTests
{
    [Theory]
    [InlineData("pause d* --reason x", "?name=d%2A&history=1&candidates=vacant")]
    [InlineData("pause --reason x", "?limit=11&history=1&candidates=vacant")]
    [InlineData("hand-over d* --target n2 --yes", "?name=d%2A&history=1")]
    [InlineData("approve --all --yes", "?state=awaiting-approval&history=1&candidates=vacant")]
    [InlineData("requests", "?state=vacant&history=1&candidates=vacant")]
    [InlineData("elections --member n1 -o json", "?member=n1")]
    [InlineData("policy show d*", "?name=d%2A&history=1&candidates=vacant")]
    [InlineData("wait dispatcher", "?limit=0&history=1&candidates=vacant")]
    [InlineData("audit list", "?limit=0&history=1&candidates=vacant")]
    [InlineData("audit export", "?limit=0&history=1&candidates=vacant")]
    public async Task A_command_requests_only_its_part_of_the_status(string line, string query)
    {
        await using var member = await FakeMember.StartAsync();

        Assert.Equal(0, await new Tool(member).RunAsync(line.Split(' ')));

        Assert.Equal(query, Assert.Single(member.Received, request => request.Path == "/failover/status").Query);
    }

    [Fact]
    public async Task Waiting_for_several_elections_polls_one_that_is_pending()
    {
        var cluster = new FakeCluster { Election = FakeCluster.Vacant() };
        await using var member = await FakeMember.StartAsync(cluster);
        member.Once("GET elections/dispatcher", Reply.Json(cluster.Election, FailoverJson.Default.ElectionStatus));
        member.Once("GET elections/dispatcher", context =>
        {
            cluster.Election = FakeCluster.Led("n2", 6);
            return Reply.Json(cluster.Election, FailoverJson.Default.ElectionStatus)(context);
        });

        Assert.Equal(0, await new Tool(member).RunAsync("wait", "--state", "vacant"));

        Assert.Equal(
            ["status", "elections/dispatcher", "elections/dispatcher", "status"],
            member.Received.Take(4).Select(request => request.Path["/failover/".Length..]));
        Assert.DoesNotContain("state=", member.Received[3].Query, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_whole_status_of_an_earlier_release_may_exceed_64_MiB()
    {
        await using var member = await FakeMember.StartAsync();
        var status = JsonSerializer.SerializeToUtf8Bytes(new FakeCluster().Status, FailoverJson.Default.ClusterStatus);
        var spaces = Enumerable.Repeat((byte)' ', 1 << 20).ToArray();
        member.Always("GET status", async context =>
        {
            foreach (var part in Enumerable.Repeat(spaces, 65).Append(status))
            {
                await context.Response.Body.WriteAsync(part, context.RequestAborted);
            }
        });
        var tool = new Tool(member);

        Assert.Equal(0, await tool.RunAsync("pause", "d*", "--reason", "x", "--timeout", "5m"));

        Assert.Contains("1 election paused.", tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_response_over_the_limit_is_reported_as_such_and_nothing_is_sent()
    {
        await using var member = await FakeMember.StartAsync();
        member.Always("GET status", async context =>
        {
            context.Response.ContentLength = ResponseBody.MaxBytes + 1L;
            await context.Response.Body.WriteAsync("{"u8.ToArray(), context.RequestAborted);
            await Reply.Hang()(context);
        });
        var tool = new Tool(member);

        Assert.Equal(ExitCode.Failed, await tool.RunAsync("pause", "tenant", "--reason", "x"));

        Assert.Contains("is larger than 1024 MiB", tool.Error.Text, StringComparison.Ordinal);
        Assert.Empty(member.Acts);
    }

    [Fact]
    public async Task A_large_response_that_outlasts_the_timeout_is_reported_as_such()
    {
        using var deadline = new CancellationTokenSource();
        using var request = new HttpRequestMessage(HttpMethod.Get, "status");
        using var response = new HttpResponseMessage(HttpStatusCode.OK)
        {
            RequestMessage = request,
            Content = new StreamContent(new TimingOutStream(new byte[2 * ResponseBody.LargeBytes], deadline)),
        };

        var error = await Assert.ThrowsAsync<CliException>(
            () => ResponseBody.ReadAsync(response, ServerAddress.Default, deadline.Token, deadline.Token));

        Assert.Equal(ExitCode.Failed, error.ExitCode);
        Assert.EndsWith("was incomplete at the timeout, after 2 MiB.", error.Message, StringComparison.Ordinal);
    }

    /// <summary>The deadline passes when all of the bytes have been read.</summary>
    private sealed class TimingOutStream(byte[] bytes, CancellationTokenSource deadline) : MemoryStream(bytes)
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (Position == Length)
            {
                await deadline.CancelAsync();
            }

            return await base.ReadAsync(buffer, cancellationToken);
        }
    }
}
