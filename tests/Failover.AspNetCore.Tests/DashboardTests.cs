using System.Net;
using Failover.AspNetCore.Dashboard;
using Failover.AspNetCore.Routing;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Builder;

namespace Failover.AspNetCore.Tests;

/// <summary>Serving embedded files. This assembly's files replace those of the dashboard.</summary>
public sealed class DashboardTests : IAsyncLifetime
{
    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await OperatorHost.StartAsync(routes: app => RouteMapper.Map(
        app.MapGroup("/pages"), new ManagementApi(app.Services),
            [.. DashboardRoutes.All(DashboardFiles.Of(typeof(DashboardTests).Assembly))]));

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("/pages/", "text/html; charset=utf-8", "<!doctype html>")]
    [InlineData("/pages/index.html", "text/html; charset=utf-8", "<!doctype html>")]
    [InlineData("/pages/parts/page.css", "text/css; charset=utf-8", "body")]
    public async Task Files_come_with_their_type_and_a_strict_policy(string path, string type, string start)
    {
        var response = await _host.GetAsync(path);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(type, response.Content.Headers.ContentType?.ToString());
        Assert.StartsWith(start, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
        var policy = Assert.Single(response.Headers.GetValues("Content-Security-Policy"));
        Assert.StartsWith("default-src 'none'; script-src 'self'; style-src 'self';", policy, StringComparison.Ordinal);
        Assert.EndsWith("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("unsafe", policy, StringComparison.Ordinal);
        Assert.Equal("nosniff", Assert.Single(response.Headers.GetValues("X-Content-Type-Options")));
    }

    [Fact]
    public async Task The_prefix_redirects_to_a_trailing_slash()
    {
        using var response = await _host.GetAsync("/pages?from=n1");

        Assert.Equal(HttpStatusCode.TemporaryRedirect, response.StatusCode);
        var location = Assert.Single(response.Headers.GetValues("Location"));

        // A proxy may publish the application under a path prefix, which it strips.
        Assert.Equal("https://shop.example/orders/pages/?from=n1", new Uri(new Uri("https://shop.example/orders/pages?from=n1"), location).ToString());
    }

    [Fact]
    public async Task A_cached_file_is_revalidated()
    {
        var first = await _host.GetAsync("/pages/parts/page.css");

        var again = await _host.GetAsync("/pages/parts/page.css", ("If-None-Match", first.Headers.ETag!.ToString()));

        Assert.Equal(HttpStatusCode.NotModified, again.StatusCode);
    }

    [Fact]
    public async Task Pages_require_the_view_policy()
    {
        using var unknown = await _host.GetAsync("/pages/", (TestScheme.Header, null));
        using var other = await _host.GetAsync("/pages/", (TestScheme.Header, "name=eve"));

        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.Forbidden), (unknown.StatusCode, other.StatusCode));
    }

    [Theory]
    [InlineData("/pages/parts/%2e%2e/index.html.bak")]
    [InlineData("/pages/parts")]
    public async Task There_are_no_other_files(string path) =>
        await OperatorHost.ReadProblemAsync(await _host.GetAsync(path), HttpStatusCode.NotFound);
}
