using System.Net;
using Failover.AspNetCore.Tests.Support;

namespace Failover.AspNetCore.Tests;

/// <summary>The per-caller rate limits (docs/operations/security.md).</summary>
public sealed class LimitTests
{
    [Fact]
    public async Task Commands_over_the_limit_are_rejected_immediately_and_not_audited()
    {
        await using var host = await OperatorHost.StartAsync(http => http.MaxCommandsPerMinute = 2);

        await OperatorHost.ReadAsync(await host.PostAsync("/failover/elections/orders/resume", "{}"));
        await OperatorHost.ReadAsync(await host.PostAsync("/failover/elections/orders/resume", "{}"));
        var refused = await host.PostAsync("/failover/elections/orders/resume", "{");

        Assert.NotNull(refused.Headers.RetryAfter);
        var problem = await OperatorHost.ReadProblemAsync(refused, HttpStatusCode.TooManyRequests);
        Assert.Contains("more than 2 commands in a minute", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(2, host.Operations.Commands.Count());
        Assert.Empty(host.Operations.Refusals);

        // A caller who has exceeded the command limit can still read.
        await OperatorHost.ReadAsync(await host.GetAsync("/failover/status"));
    }

    [Fact]
    public async Task Sequential_commands_are_throttled_instead_of_rejected()
    {
        const int commands = 62;
        await using var host = await OperatorHost.StartAsync(http => http.MaxCommandsPerMinute = commands - 2);
        for (var sent = 0; sent < commands; sent++)
        {
            await OperatorHost.ReadAsync(await host.PostAsync("/failover/elections/orders/resume", "{}"));
        }

        Assert.Equal(commands, host.Operations.Commands.Count());
    }

    [Fact]
    public async Task Load_balancers_are_not_counted()
    {
        await using var host = await OperatorHost.StartAsync(http => http.MaxReadsPerMinute = 1);

        await OperatorHost.ReadAsync(await host.GetAsync("/failover/status"));
        Assert.Equal(HttpStatusCode.TooManyRequests, (await host.GetAsync("/failover/status")).StatusCode);
        for (var asked = 0; asked < 5; asked++)
        {
            Assert.NotEqual(HttpStatusCode.TooManyRequests, (await host.GetAsync("/failover/elections/orders/leader")).StatusCode);
        }
    }

    [Fact]
    public async Task A_pasted_reason_becomes_one_line()
    {
        await using var host = await OperatorHost.StartAsync();

        await OperatorHost.ReadAsync(await host.PostAsync("/failover/members/n2/drain", """{"reason":"\tINC-4711\r\n  disk full \u2028see wiki\n"}"""));

        Assert.Equal("INC-4711 disk full see wiki", Assert.Single(host.Operations.Commands).By.Reason);
    }

    [Theory]
    [InlineData("{\"reason\":\"\\ud800\"}")]
    [InlineData("{\"\\udfff\":1}")]
    public async Task An_unpaired_surrogate_is_rejected(string body)
    {
        await using var host = await OperatorHost.StartAsync();

        await OperatorHost.ReadProblemAsync(await host.PostAsync("/failover/members/n2/drain", body), HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task The_error_for_an_unknown_election_lists_the_elections()
    {
        await using var host = await OperatorHost.StartAsync();

        var problem = await OperatorHost.ReadProblemAsync(await host.GetAsync("/failover/elections/Orders"), HttpStatusCode.NotFound);

        Assert.Contains("orders", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
