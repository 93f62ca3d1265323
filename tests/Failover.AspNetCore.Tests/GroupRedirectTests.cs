using System.Net;
using Failover.AspNetCore.Redirects;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Failover.AspNetCore.Tests;

/// <summary>Redirects by the key in a route, on whole members.</summary>
public sealed class GroupRedirectTests
{
    private const string Tenant = "tenant";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_request_runs_on_the_leader_of_its_key()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElectionGroup(Tenant), options =>
        {
            TolerantTimings.Apply(options);
            options.AdvertisedAddress = $"http://{options.Member}";
        });
        await cluster.StartAsync();
        await cluster.JoinAsync("w1");
        var (n1, w1) = (cluster["n1"], cluster["w1"]);
        await (await n1.Groups.JoinAsync(Tenant, "Acme", Cancel)).WaitForLeadershipAsync(Cancel).SoonAsync();
        await (await w1.Groups.JoinAsync(Tenant, "acme", Cancel)).WaitForLeadershipAsync(Cancel).SoonAsync();
        var standby = await w1.Groups.JoinAsync(Tenant, "Acme", Cancel);
        await Eventually.TrueAsync(() => standby.Current.Leader is not null && n1.Operations().FindElection("tenant~acme")?.Leader is not null);

        Assert.Equal((HttpStatusCode.Accepted, ""), await SendAsync(n1, "Acme"));
        Assert.Equal((HttpStatusCode.TemporaryRedirect, "http://n1/tenants/Acme?failover-term=1"), await SendAsync(w1, "Acme"));
        Assert.Equal((HttpStatusCode.MisdirectedRequest, ""), await SendAsync(w1, "Acme", isRouted: true));

        // This member has not joined the key.
        Assert.Equal((HttpStatusCode.TemporaryRedirect, "http://w1/tenants/acme?failover-term=1"), await SendAsync(n1, "acme"));
        Assert.Equal((HttpStatusCode.NotFound, ""), await SendAsync(n1, "unknown"));
        Assert.Equal((HttpStatusCode.BadRequest, ""), await SendAsync(n1, new string('x', 1_025)));
        Assert.Equal((HttpStatusCode.BadRequest, ""), await SendAsync(n1, null));
    }

    [Fact]
    public async Task A_route_without_the_parameter_is_rejected()
    {
        await using var app = WebApplication.CreateSlimBuilder().Build();
        app.MapGet("/tenants/{name}", () => "").RedirectToLeader(Tenant, routeParameter: "id");

        var error = Assert.Throws<InvalidOperationException>(() => EndpointOf(app));

        Assert.Contains("needs the parameter {id} in the route '/tenants/{name}'", error.Message, StringComparison.Ordinal);
    }

    private static Endpoint EndpointOf(IEndpointRouteBuilder app) => app.DataSources.Single().Endpoints.Single();

    private static async Task<(HttpStatusCode Status, string Location)> SendAsync(TestMember member, string? key, bool isRouted = false)
    {
        await using var app = WebApplication.CreateSlimBuilder().Build();
        app.MapGroup("/tenants/{id?}").RedirectToLeader(Tenant, routeParameter: "id").MapGet("", () => Results.Accepted());
        var context = new DefaultHttpContext { RequestServices = member.Host.Services };
        context.Request.Path = $"/tenants/{key}";
        context.Request.RouteValues["id"] = key;
        if (isRouted)
        {
            context.Request.Headers[LeaderRedirect.RoutedHeader] = "1";
        }

        await EndpointOf(app).RequestDelegate!(context);
        return ((HttpStatusCode)context.Response.StatusCode, context.Response.Headers.Location.ToString());
    }
}
