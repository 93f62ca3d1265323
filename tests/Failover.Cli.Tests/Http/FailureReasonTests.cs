using System.Net;
using System.Net.Sockets;
using Failover.AspNetCore.Contracts;
using Failover.Cli.Errors;
using Failover.Cli.Http;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Http;

/// <summary>A failed request is reported with its actual cause.</summary>
public sealed class FailureReasonTests
{
    private const string Resume = "POST elections/dispatcher/resume";

    private static readonly Microsoft.AspNetCore.Http.RequestDelegate Unavailable =
        Reply.Problem(503, OperatorOutcome.Unavailable, "no coordinator was reached, and nothing was done");

    [Fact]
    public async Task A_member_that_does_not_respond_is_not_reported_as_a_lost_majority()
    {
        await using var member = await FakeMember.StartAsync();
        var clock = new FakeTimeProvider();
        member.Always("GET status", Reply.Hang(clock, TimeSpan.FromSeconds(1)));
        var tool = new Tool(member) { Clock = clock };

        Assert.Equal(3, await tool.RunAsync("status", "--timeout", "1s"));

        Assert.Contains("no response in time", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("majority", tool.Error.Text, StringComparison.Ordinal);
    }

    /// <summary>Docker's proxy closes each connection until the member listens.</summary>
    [Fact]
    public async Task A_connection_that_closes_without_a_response_may_belong_to_a_starting_member()
    {
        await using var member = await FakeMember.StartAsync();
        var tool = new Tool(member.Always("GET status", Reply.Cut()));

        Assert.Equal(3, await tool.RunAsync("status", "--timeout", "1h"));

        Assert.Matches("as by Docker, the member may still be starting.*cluster port", tool.Error.Text.ReplaceLineEndings(" "));
    }

    [Fact]
    public async Task The_timeout_option_also_applies_to_connecting()
    {
        await using var member = await FakeMember.StartAsync();
        TimeSpan? connectTimeout = null;
        var host = new Tool(member).Host() with
        {
            CreateHandler = settings =>
            {
                var handler = (SocketsHttpHandler)HandlerFactory.Create(settings);
                connectTimeout = handler.ConnectTimeout;
                return handler;
            },
        };

        Assert.Equal(0, await new FailoverCli(host).RunAsync(["status", "--timeout", "60s"], TestContext.Current.CancellationToken));

        Assert.Equal(TimeSpan.FromSeconds(60), connectTimeout);
    }

    [Fact]
    public async Task A_command_that_timed_out_in_the_TLS_handshake_was_not_sent()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var clock = new FakeTimeProvider();
        using var client = new ClusterClient(
            HandlerFactory.Create(new HandlerSettings(null, null, null) { ConnectTimeout = TimeSpan.FromHours(1) }),
            [ServerAddress.Parse($"https://{silent.LocalEndpoint}", out _)!],
            token: null,
            TimeSpan.FromSeconds(30),
            clock);

        var command = client.ExecuteAsync("elections/dispatcher/resume", new PlainBody(), "key", TestContext.Current.CancellationToken);
        using var connection = await silent.AcceptSocketAsync(TestContext.Current.CancellationToken).SoonAsync();
        clock.Advance(TimeSpan.FromSeconds(30));

        var error = await Assert.ThrowsAsync<CliException>(() => command.SoonAsync());
        Assert.Equal(OperatorOutcome.Unavailable, error.Outcome);
    }

    [Fact]
    public async Task A_rejection_is_not_retried_if_the_timeout_would_cancel_the_retry()
    {
        await using var member = await FakeMember.StartAsync();
        var clock = new FakeTimeProvider();
        member.Always(Resume, context =>
        {
            clock.Advance(TimeSpan.FromSeconds(20));
            return Unavailable(context);
        });
        var tool = new Tool(member) { Clock = clock };

        Assert.Equal(3, await tool.RunAsync("resume", "dispatcher", "--timeout", "30s"));

        Assert.Single(member.Acts);
        Assert.Contains("nothing was done", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("may have been done", tool.Error.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_outcome_is_not_contradicted_by_the_rejection_of_another_attempt()
    {
        await using var rejecting = await FakeMember.StartAsync();
        await using var hung = await FakeMember.StartAsync();
        var clock = new FakeTimeProvider();
        rejecting.Always(Resume, Unavailable);
        hung.Always(Resume, Reply.Hang(clock, TimeSpan.FromSeconds(30)));
        var tool = new Tool(rejecting, hung) { Clock = clock };

        Assert.Equal(3, await tool.RunAsync("resume", "dispatcher", "--timeout", "30s"));

        Assert.Contains("may have been done", tool.Error.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("nothing was done", tool.Error.Text, StringComparison.Ordinal);
    }
}
