using System.Net;
using System.Text;
using Failover.AspNetCore.Tests.Support;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests;

public sealed class RedirectTests : IAsyncLifetime
{
    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await OperatorHost.StartBareAsync(routes: app =>
    {
        app.MapGet("/echo/{**rest}", (HttpRequest request) => request.Path + request.QueryString.ToString()).RedirectToLeader("orders");
        app.MapPost("/orders", (Order order) => $"order {order.Number}").RedirectToLeader("orders");
        var group = app.MapGroup("/group").RedirectToLeader("orders");
        group.MapGet("/inside", () => "inside");
    });

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task The_leader_handles_the_request()
    {
        _host.Elections.Orders.Grant();

        Assert.Equal("/echo/a?b=c", await TextAsync("/echo/a?b=c"));
        Assert.Equal("inside", await TextAsync("/group/inside"));
    }

    [Theory]
    [InlineData("http://n2:8080", "http://n2:8080/echo/a%20b/%2Fc?d=%20e&failover-term=7")]
    [InlineData("http://n2:8080/", "http://n2:8080/echo/a%20b/%2Fc?d=%20e&failover-term=7")]
    [InlineData("https://n2/base/", "https://n2/base/echo/a%20b/%2Fc?d=%20e&failover-term=7")]
    public async Task Other_members_redirect_with_the_path_and_query(string address, string location)
    {
        _host.Elections.ElectOther(7, "n2", address);

        var response = await _host.GetAsync("/echo/a%20b/%2Fc?d=%20e");

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        Assert.Equal(location, Assert.Single(response.Headers.GetValues("Location")));
        Assert.Equal("no-store", response.Headers.CacheControl?.ToString());
    }

    [Theory]
    [InlineData("/echo/%2541")]
    [InlineData("/echo/a%252Fb/a%2Fb/a%2fb")]
    [InlineData("/echo/%252E%252E/100%25/")]
    [InlineData("/echo/%C3%A4%3F%23%2B+/%FF")]
    public async Task The_path_is_redirected_as_it_was_sent(string path)
    {
        foreach (var (term, address) in new[] { (7, "http://n2"), (8, "http://n2/base") })
        {
            _host.Elections.ElectOther(term, "n2", address);

            using var response = await _host.GetAsync(path);

            Assert.Equal($"{address}{path}?failover-term={term}", response.Headers.NonValidated["Location"].ToString());
        }
    }

    [Fact]
    public async Task A_path_base_that_middleware_adds_is_kept()
    {
        await using var host = await OperatorHost.StartBareAsync(routes: app =>
        {
            app.Use((context, next) =>
            {
                context.Request.PathBase = new PathString("/my shop/%42");
                return next(context);
            });
            app.MapGet("/{item}", (string item) => item).RedirectToLeader("orders");
        });
        host.Elections.ElectOther(7, "n2", "http://n2");

        Assert.Equal("http://n2/my%20shop/%2542/%2541?failover-term=7", await LocationAsync(await host.GetAsync("/%2541")));
    }

    [Fact]
    public async Task An_address_that_replicas_share_is_reported()
    {
        _host.Elections.ElectOther(7, "n2", _host.Client.BaseAddress!.ToString());
        var location = await LocationAsync(await _host.GetAsync("/echo/a"));

        var problem = await OperatorHost.ReadProblemAsync(await _host.GetAsync(location), HttpStatusCode.ServiceUnavailable);

        Assert.Contains("AdvertisedAddress", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Groups_and_posts_are_redirected_before_the_body_is_read()
    {
        _host.Elections.ElectOther(7, "n2", "http://n2");

        Assert.Equal("http://n2/group/inside?failover-term=7", await LocationAsync(await _host.GetAsync("/group/inside")));
        Assert.Equal("http://n2/orders?failover-term=7", await LocationAsync(await _host.PostAsync("/orders", "no JSON at all")));
    }

    [Fact]
    public async Task A_path_cannot_redirect_to_another_host()
    {
        _host.Elections.ElectOther(7, "n2", "http://n2");

        Assert.Equal("n2", new Uri(await LocationAsync(await _host.GetAsync("/echo//attacker.example/%5C%5Cattacker.example"))).Host);
    }

    [Fact]
    public async Task A_substituted_election_is_used_everywhere()
    {
        var election = new FakeElection("jobs");
        election.ElectOther("n2", "http://n2.example");
        await using var host = await OperatorHost.StartBareAsync(
            services =>
            {
                services.AddKeyedSingleton<ILeaderElection>("jobs", election);
                services.AddHealthChecks().AddFailover("jobs");
            },
            app =>
            {
                app.MapGet("/", () => "answered here").RedirectToLeader("jobs");
                app.MapHealthChecks("/leader", new() { Predicate = check => check.Tags.Contains("leader") });
            });

        Assert.Equal("http://n2.example/?failover-term=1", await LocationAsync(await host.GetAsync("/")));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await host.GetAsync("/leader")).StatusCode);

        election.Grant();

        Assert.Equal(HttpStatusCode.OK, (await host.GetAsync("/")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await host.GetAsync("/leader")).StatusCode);
    }

    [Fact]
    public async Task A_vacancy_returns_503_with_Retry_After()
    {
        var response = await _host.GetAsync("/echo/a");

        Assert.Equal(TimeSpan.FromSeconds(1), response.Headers.RetryAfter?.Delta);
        await OperatorHost.ReadProblemAsync(response, HttpStatusCode.ServiceUnavailable);
    }

    [Fact]
    public async Task A_recorded_leader_without_a_lease_does_not_redirect_to_itself()
    {
        _host.Elections.Orders.Grant();
        _host.Elections.Orders.Lapse();

        await OperatorHost.ReadProblemAsync(await _host.GetAsync("/echo/a"), HttpStatusCode.ServiceUnavailable);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("n2:8080")]
    [InlineData("tcp://n2:8080")]
    [InlineData("javascript:alert(1)")]
    public async Task A_leader_without_an_http_address_is_reported(string? address)
    {
        _host.Elections.ElectOther(7, "n2", address);

        var problem = await OperatorHost.ReadProblemAsync(await _host.GetAsync("/echo/a"), HttpStatusCode.ServiceUnavailable);

        Assert.Contains("AdvertisedAddress", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_redirect_leads_to_a_later_term_so_no_loop_is_possible()
    {
        _host.Elections.ElectOther(7, "n2", "http://n2");

        Assert.Equal("http://n2/echo/a?b=c&failover-term=7", await LocationAsync(await _host.GetAsync("/echo/a?b=c&failover-term=6")));
        await OperatorHost.ReadProblemAsync(await _host.GetAsync("/echo/a?b=c&failover-term=7"), HttpStatusCode.ServiceUnavailable);
        await OperatorHost.ReadProblemAsync(await _host.GetAsync("/echo/a?failover-term=8"), HttpStatusCode.ServiceUnavailable);
    }

    [Theory]
    [InlineData("?failover-term=7", "/echo/a")]
    [InlineData("?b=%20c&failover-term=7", "/echo/a?b=%20c")]
    [InlineData("?failover-term=7&b=c", "/echo/a?b=c")]
    [InlineData("?failover-term=x", "/echo/a?failover-term=x")]
    public async Task The_application_does_not_see_the_term(string query, string seen)
    {
        _host.Elections.Orders.Grant();

        Assert.Equal(seen, await TextAsync("/echo/a" + query));
    }

    private static Task<string> LocationAsync(HttpResponseMessage response)
    {
        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        return Task.FromResult(Assert.Single(response.Headers.GetValues("Location")));
    }

    private async Task<string> TextAsync(string path)
    {
        using var response = await _host.GetAsync(path);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken));
    }

    private sealed record Order(int Number);
}
