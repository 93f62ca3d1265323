using System.Net;
using System.Text.Json.Nodes;
using Failover.Cli.Serving;
using Failover.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary>The cookie of <c>failover serve</c> accompanies a link from another site, which must not be able to change anything.</summary>
public sealed class SignInCookieTests
{
    private const string AlicesToken = "the-token-of-alice";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Another_site_can_link_to_the_dashboard_but_cannot_send_a_command()
    {
        using var folder = new TempDirectory();
        using var port = new ReservedPort();
        await using var host = CreateHost(folder, port);
        await host.StartAsync(Token);
        using var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        browser.BaseAddress = new Uri(host.Urls.Single());
        using var form = new FormUrlEncodedContent([KeyValuePair.Create("token", AlicesToken)]);

        using var signedIn = await browser.PostAsync("/failover/sign-in", form, Token);

        Assert.Contains("samesite=lax", signedIn.Headers.GetValues("Set-Cookie").Single(), StringComparison.Ordinal);
        await Eventually.TrueAsync("n1 has no session", async () => (bool)(await ReadAsync("status"))["hasSession"]!);
        Assert.Equal(HttpStatusCode.OK, await SendAsync(HttpMethod.Get, "/failover/", "Sec-Fetch-Site", "cross-site"));
        foreach (var (pattern, methods) in (await ReadAsync("openapi.json"))["paths"]!.AsObject())
        {
            var path = pattern.Replace("{name}", "n1", StringComparison.Ordinal);
            var linked = await SendAsync(HttpMethod.Get, path, "Sec-Fetch-Site", "cross-site");
            if (methods!["post"] is not null)
            {
                Assert.Equal(HttpStatusCode.MethodNotAllowed, linked);
                Assert.Equal(HttpStatusCode.Forbidden, await SendAsync(HttpMethod.Post, path, "Sec-Fetch-Site", "cross-site"));
                Assert.Equal(HttpStatusCode.Forbidden, await SendAsync(HttpMethod.Post, path, "Origin", "https://chat.example"));
            }
        }

        // The same cookie authorizes a command of the dashboard, which is the only one in the audit trail.
        Assert.Equal(HttpStatusCode.OK, await SendAsync(HttpMethod.Post, "/failover/members/n1/drain", "Sec-Fetch-Site", "same-origin"));
        Assert.Single((await ReadAsync("audit")).AsArray(), record => (string?)record!["actor"] == "alice");

        async Task<JsonNode> ReadAsync(string path) => (await browser.GetFromJsonAsync<JsonNode>($"/failover/{path}", Token))!;

        async Task<HttpStatusCode> SendAsync(HttpMethod method, string path, string header, string value)
        {
            using var request = new HttpRequestMessage(method, path);
            request.Content = method == HttpMethod.Post ? JsonContent.Create(new JsonObject { ["reason"] = "maintenance" }) : null;
            request.Headers.Add(header, value);

            // The event stream never ends.
            using var response = await browser.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Token);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Only_a_request_of_the_dashboard_signs_out()
    {
        using var folder = new TempDirectory();
        using var port = new ReservedPort();
        await using var host = CreateHost(folder, port);
        await host.StartAsync(Token);
        using var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri(host.Urls.Single()) };
        using var form = new FormUrlEncodedContent([KeyValuePair.Create("token", AlicesToken)]);
        using var atRoot = await browser.PostAsync("/sign-in", form, Token);
        Assert.Equal(HttpStatusCode.NotFound, atRoot.StatusCode);
        using var signedIn = await browser.PostAsync("/failover/sign-in", form, Token);

        Assert.Equal(HttpStatusCode.NotFound, await SignOutAsync(HttpMethod.Get, "Sec-Fetch-Site", "same-origin"));
        Assert.Equal(HttpStatusCode.Forbidden, await SignOutAsync(HttpMethod.Post, "Sec-Fetch-Site", "same-site"));
        Assert.Equal(HttpStatusCode.Forbidden, await SignOutAsync(HttpMethod.Post, "Origin", $"http://127.0.0.1:{port.Number}"));

        Assert.True(await CanSignOutAsync());
        Assert.Equal(HttpStatusCode.NoContent, await SignOutAsync(HttpMethod.Post, "Origin", host.Urls.Single()));
        Assert.Equal(HttpStatusCode.Unauthorized, (await Assert.ThrowsAsync<HttpRequestException>(CanSignOutAsync)).StatusCode);

        browser.DefaultRequestHeaders.Authorization = new("Bearer", AlicesToken);
        Assert.False(await CanSignOutAsync());

        async Task<bool> CanSignOutAsync() => (bool)(await browser.GetFromJsonAsync<JsonNode>("/failover/permissions", Token))!["canSignOut"]!;

        async Task<HttpStatusCode> SignOutAsync(HttpMethod method, string header, string value)
        {
            using var request = new HttpRequestMessage(method, "/failover/sign-out");
            request.Headers.Add(header, value);
            using var response = await browser.SendAsync(request, Token);
            return response.StatusCode;
        }
    }

    private static VoterHost CreateHost(TempDirectory folder, ReservedPort port) => new(new ServeOptions
    {
        Member = "n1",
        Members = [KeyValuePair.Create("n1", $"127.0.0.1:{port.Number}")],
        DataDirectory = folder.PathOf("data"),
        Urls = ["http://127.0.0.1:0"],
        Settings = [$"--Operators:alice={AlicesToken}", "--Logging:LogLevel:Default=None", "--Failover:WarmUp=false"],
    });
}
