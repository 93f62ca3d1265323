using System.Net;
using Failover.AspNetCore.Tests.Support;

namespace Failover.AspNetCore.Tests.Queries;

public sealed class LeaderRouteTests : IAsyncLifetime
{
    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await OperatorHost.StartBareAsync();

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("GET")]
    [InlineData("HEAD")]
    public async Task Is_leader_returns_200_only_on_the_leader_with_a_valid_lease(string method)
    {
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StatusAsync(method, "is-leader"));

        _host.Elections.Orders.Grant();
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(method, "is-leader"));

        // Named in the log, without a lease: not leading.
        _host.Elections.Orders.Lapse();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StatusAsync(method, "is-leader"));
    }

    [Fact]
    public async Task The_leader_is_named_with_its_address()
    {
        var vacant = await _host.GetAsync("/failover/elections/orders/leader");
        Assert.NotNull(vacant.Headers.RetryAfter);
        await OperatorHost.ReadProblemAsync(vacant, HttpStatusCode.ServiceUnavailable);

        _host.Elections.ElectOther(8, "n2", "http://n2:80");
        var leader = await OperatorHost.ReadAsync(await _host.GetAsync("/failover/elections/orders/leader"));

        Assert.Equal("n2", leader.GetProperty("member").GetString());
        Assert.Equal("http://n2:80", leader.GetProperty("address").GetString());
        Assert.Equal(8, leader.GetProperty("term").GetInt64());
    }

    [Fact]
    public async Task An_election_of_other_members_is_also_found()
    {
        var leader = await OperatorHost.ReadAsync(await _host.GetAsync("/failover/elections/elsewhere/leader"));
        Assert.Equal("n2", leader.GetProperty("member").GetString());

        await OperatorHost.ReadProblemAsync(await _host.GetAsync("/failover/elections/elsewhere/is-leader"), HttpStatusCode.ServiceUnavailable);
    }

    private async Task<HttpStatusCode> StatusAsync(string method, string route)
    {
        using var response = await _host.SendAsync(new HttpRequestMessage(new HttpMethod(method), $"/failover/elections/orders/{route}"));
        return response.StatusCode;
    }
}
