using System.Net;
using Failover.AspNetCore.Tests.Support;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Queries;

/// <summary>A member without a valid lease knows only who led last.</summary>
public sealed class OutageTests : IAsyncLifetime
{
    private const string Header = "Failover-Outage";

    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await OperatorHost.StartAsync(routes: app => app.MapGet("/work", () => "done").RedirectToLeader("orders"));
        _host.Elections.ElectOther(8, "n2", "http://n2:80");
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("/failover/elections/orders/leader", "No majority")]
    [InlineData("/failover/elections/orders/leader", null)]
    [InlineData("/failover/elections/orders/is-leader", null)]
    [InlineData("/failover/elections/elsewhere/leader", null)]
    [InlineData("/work", null)]
    public async Task No_leader_is_reported_or_redirected_to(string path, string? cause)
    {
        _host.Operations.Change(status => status with { HasSession = false, Outage = cause });

        var problem = await OperatorHost.ReadProblemAsync(await _host.GetAsync(path), HttpStatusCode.ServiceUnavailable);

        Assert.Contains("not connected to the cluster", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("status")]
    [InlineData("elections")]
    [InlineData("elections/orders")]
    [InlineData("members")]
    [InlineData("requests")]
    [InlineData("audit")]
    [InlineData("audit/decisions")]
    public async Task Every_read_reports_the_outage_in_a_header(string path)
    {
        using var before = await _host.GetAsync("/failover/" + path);
        _host.Operations.Change(status => status with { HasSession = false, Outage = "No majority:\nZeitüberschreitung" });
        using var during = await _host.GetAsync("/failover/" + path);

        Assert.False(before.Headers.Contains(Header));
        Assert.Equal(HttpStatusCode.OK, during.StatusCode);
        Assert.Equal("No majority:?Zeit?berschreitung", Assert.Single(during.Headers.GetValues(Header)));
    }

    [Fact]
    public async Task An_election_that_a_test_substitutes_is_not_affected()
    {
        var substitute = new FakeElection("orders");
        substitute.ElectOther("n9");
        await using var host = await OperatorHost.StartAsync(
            services: services => services.AddKeyedSingleton<ILeaderElection>("orders", substitute));
        host.Operations.Change(status => status with { HasSession = false });

        var leader = await OperatorHost.ReadAsync(await host.GetAsync("/failover/elections/orders/leader"));

        Assert.Equal("n9", leader.GetProperty("member").GetString());
    }
}
