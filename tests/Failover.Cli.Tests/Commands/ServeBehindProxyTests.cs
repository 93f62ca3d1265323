using System.Net;
using System.Net.Http.Headers;
using Failover.Cli.Serving;
using Failover.Testing;

namespace Failover.Cli.Tests.Commands;

/// <summary>The sign-in of <c>failover serve</c>, directly and behind a proxy that changes the path.</summary>
public sealed class ServeBehindProxyTests
{
    private const string Token = "alice's;own=token%";

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/", "/", "/failover/", "", "failover", "failover/index.html", "failover/css/base.css", "Failover/", "FAILOVER/Sign-In/")]
    [InlineData("/a/ops/", "/", "/a/ops/failover/", "", "failover", "failover/css/base.css", "failover/sign-in/", "Failover/")]
    [InlineData("/ops/", "/failover/", "/ops/", "", "css/base.css", "sign-in/")]
    public async Task A_browser_signs_in_below_any_path(string published, string target, string dashboard, params string[] entries)
    {
        using var folder = new TempDirectory();
        using var port = new ReservedPort();
        await using var host = new VoterHost(new ServeOptions
        {
            Member = "n1",
            Members = [KeyValuePair.Create("n1", $"127.0.0.1:{port.Number}")],
            DataDirectory = folder.PathOf("data"),
            Urls = ["http://127.0.0.1:0"],
            Settings = [$"--Operators:alice={Token}", "--Logging:LogLevel:Default=None", "--Failover:WarmUp=false"],
        });
        await host.StartAsync(Cancelled);
        var root = new Uri(host.Urls.Single());
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, UseProxy = false });
        client.DefaultRequestHeaders.Accept.Add(new MediaTypeWithQualityHeaderValue("text/html"));
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync(new Uri(root, "/health/live"), Cancelled)).StatusCode);
        foreach (var entry in entries)
        {
            var cookies = new CookieContainer();
            var (form, _, text) = await OpenAsync(new Uri(root, published + entry), cookies);
            Assert.Contains("Enter your token", text, StringComparison.Ordinal);
            Assert.Equal(HttpStatusCode.Unauthorized, (await OpenAsync(form, cookies, "a guess")).Status);

            (var page, _, text) = await OpenAsync(form, cookies, Token);

            Assert.Equal(dashboard, page.AbsolutePath);
            Assert.Contains("<title>Failover</title>", text, StringComparison.Ordinal);
            Assert.Equal(HttpStatusCode.OK, (await OpenAsync(new Uri(page, "js/main.js"), cookies)).Status);
            Assert.All(cookies.GetAllCookies(), cookie => Assert.StartsWith(published, cookie.Path + "/", StringComparison.Ordinal));
        }

        // Acts as the browser, which resolves redirects and stores cookies, and as the proxy, which replaces the path.
        async Task<(Uri Page, HttpStatusCode Status, string Text)> OpenAsync(Uri page, CookieContainer cookies, string? token = null)
        {
            Assert.StartsWith(published, page.AbsolutePath, StringComparison.Ordinal);
            using var request = new HttpRequestMessage(
                token is null ? HttpMethod.Get : HttpMethod.Post, new Uri(root, target + page.AbsolutePath[published.Length..]));
            request.Content = token is null ? null : new FormUrlEncodedContent([KeyValuePair.Create("token", token)]);
            request.Headers.Add("Cookie", $"{cookies.GetCookieHeader(page)}; failover-token=of-another-cluster".TrimStart(';'));
            using var response = await client.SendAsync(request, Cancelled);
            if (response.Headers.TryGetValues("Set-Cookie", out var set))
            {
                cookies.SetCookies(page, set.Single());
            }

            return response.Headers.Location is { } next
                ? await OpenAsync(new Uri(page, next), cookies, response.StatusCode == HttpStatusCode.TemporaryRedirect ? token : null)
                : (page, response.StatusCode, await response.Content.ReadAsStringAsync(Cancelled));
        }
    }
}
