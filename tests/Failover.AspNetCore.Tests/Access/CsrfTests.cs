using System.Net;
using Failover.AspNetCore.Tests.Support;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>Cross-site request forgery: requests that another site's page makes an operator's browser send.</summary>
public sealed class CsrfTests : IAsyncLifetime
{
    private const string Act = "/failover/elections/orders/resume";

    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await OperatorHost.StartAsync();

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    [InlineData("Sec-Fetch-Site", "")]
    [InlineData("Origin", "https://attacker.example")]
    [InlineData("Origin", "http://ops.example.attacker.example:8080")]
    [InlineData("Origin", "http://ops.example")]
    [InlineData("Origin", "http://ops.example:8081")]
    [InlineData("Origin", "null")]
    [InlineData("Origin", "file://ops.example:8080")]
    [InlineData("Origin", "")]
    public async Task A_cross_site_command_is_rejected(string header, string value)
    {
        var problem = await OperatorHost.ReadProblemAsync(
            await _host.PostAsync(Act, "{}", ("Host", "ops.example:8080"), (header, value)), HttpStatusCode.Forbidden);

        Assert.Equal(header, problem.GetProperty("field").GetString());
        Assert.Empty(_host.Operations.Asked);
    }

    [Theory]
    [InlineData("ops.example:8080", "http://ops.example:8080", "same-origin")]
    [InlineData("ops.example", "https://ops.example", "same-origin")]
    [InlineData("OPS.example", "https://ops.example:443", "none")]
    [InlineData("ops.example:80", "http://ops.example", "same-origin")]
    [InlineData("[::1]:8080", "http://[::1]:8080", "same-origin")]
    public async Task A_same_origin_command_is_accepted(string host, string origin, string site)
    {
        await OperatorHost.ReadAsync(await _host.PostAsync(Act, "{}", ("Host", host), ("Origin", origin), ("Sec-Fetch-Site", site)));
        await OperatorHost.ReadAsync(await _host.PostAsync(Act, "{}", ("Host", host), ("Origin", origin)));
    }

    [Theory]
    [InlineData("ops.example")]
    [InlineData("10.0.0.1:8080")]
    public async Task Behind_a_proxy_that_changes_the_host_only_the_browser_can_vouch_for_the_origin(string host)
    {
        (string, string?)[] headers = [("Host", host), ("Origin", "https://ops.example:8443")];

        await OperatorHost.ReadAsync(await _host.PostAsync(Act, "{}", [.. headers, ("Sec-Fetch-Site", "same-origin")]));
        await OperatorHost.ReadProblemAsync(
            await _host.PostAsync(Act, "{}", [.. headers, ("Sec-Fetch-Site", "same-site")]), HttpStatusCode.Forbidden);
        var problem = await OperatorHost.ReadProblemAsync(await _host.PostAsync(Act, "{}", headers), HttpStatusCode.Forbidden);

        Assert.Contains(
            $"'https://ops.example:8443' does not match the Host header '{host}'",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_form_cannot_send_a_command()
    {
        // The three content types that a form can send without a preflight.
        foreach (var content in new HttpContent[] { new FormUrlEncodedContent([]), new MultipartFormDataContent(), new StringContent("{}") })
        {
            await OperatorHost.ReadProblemAsync(
                await _host.SendAsync(new HttpRequestMessage(HttpMethod.Post, Act) { Content = content }), HttpStatusCode.UnsupportedMediaType);
        }

        Assert.Empty(_host.Operations.Commands);
    }

    [Fact]
    public async Task A_CORS_preflight_is_not_granted()
    {
        var response = await _host.SendAsync(
            new HttpRequestMessage(HttpMethod.Options, Act), ("Origin", "https://attacker.example"), ("Access-Control-Request-Method", "POST"));

        Assert.Equal(HttpStatusCode.MethodNotAllowed, response.StatusCode);
        Assert.DoesNotContain(response.Headers, header => header.Key.StartsWith("Access-Control", StringComparison.OrdinalIgnoreCase));
    }
}
