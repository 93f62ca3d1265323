using System.Net;
using Failover.AspNetCore.Tests.Support;

namespace Failover.AspNetCore.Tests;

/// <summary>What one caller may ask of a member in a minute (docs/operations/security.md).</summary>
public sealed class LimitTests
{
    [Fact]
    public async Task Too_many_commands_are_refused_at_once_and_leave_no_trace()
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

        // Who may no longer act can still look.
        await OperatorHost.ReadAsync(await host.GetAsync("/failover/status"));
    }

    [Fact]
    public async Task A_script_that_sends_one_command_after_the_other_becomes_slower_and_loses_none()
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
    public async Task What_was_pasted_into_a_reason_is_one_line()
    {
        await using var host = await OperatorHost.StartAsync();

        await OperatorHost.ReadAsync(await host.PostAsync("/failover/members/n2/drain", """{"reason":"\tINC-4711\r\n  disk full \u2028see wiki\n"}"""));

        Assert.Equal("INC-4711 disk full see wiki", Assert.Single(host.Operations.Commands).By.Reason);
    }

    [Theory]
    [InlineData("{\"reason\":\"\\ud800\"}")]
    [InlineData("{\"\\udfff\":1}")]
    public async Task Half_of_a_letter_is_refused_as_any_other_slip(string body)
    {
        await using var host = await OperatorHost.StartAsync();

        await OperatorHost.ReadProblemAsync(await host.PostAsync("/failover/members/n2/drain", body), HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Who_names_no_election_gets_the_names()
    {
        await using var host = await OperatorHost.StartAsync();

        var problem = await OperatorHost.ReadProblemAsync(await host.GetAsync("/failover/elections/Orders"), HttpStatusCode.NotFound);

        Assert.Contains("orders", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
