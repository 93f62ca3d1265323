using System.Net;
using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using Failover.Testing;

namespace Samples.Tests;

/// <summary>The web sample, which the deployment files ship, accepts the CLI in production if it has an operator's token.</summary>
public sealed partial class OperatorTokensTests
{
    [Fact]
    public async Task Only_a_configured_token_is_accepted()
    {
        using var port = new ReservedPort();
        var environment = new Dictionary<string, string>
        {
            ["DOTNET_ENVIRONMENT"] = "Production",
            ["Failover__Member"] = "n1",
            ["Failover__Members__n1"] = $"127.0.0.1:{port.Number}",
            ["Operators__admin"] = "the-token-of-admin",
            ["Operators__base64"] = "/k3JdP0q/7mZx+Ue1WbA9Q==",
            ["Operators__unset"] = "",
        };
        await using var web = new RunningSample("Web", [], environment, "--urls=http://127.0.0.1:0");
        using var http = new HttpClient { BaseAddress = new Uri(Url().Match(await web.LineAsync("Now listening on")).Value) };
        await web.LineAsync("leading in term 1");

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync("the-token-of-admin"));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync("/k3JdP0q/7mZx+Ue1WbA9Q=="));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync("another-token"));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetStatusAsync(""));

        async Task<HttpStatusCode> GetStatusAsync(string token)
        {
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
            using var response = await http.GetAsync(new Uri("/failover/status", UriKind.Relative), TestContext.Current.CancellationToken);
            return response.StatusCode;
        }
    }

    [Theory]
    [InlineData("$(FAILOVER_ADMIN_TOKEN)", "refers to a variable")]
    [InlineData("/run/secrets/token", "is the path of a file")]
    [InlineData("\"the-token-of-admin\"", "is in quotes")]
    public async Task A_value_that_is_not_the_token_itself_stops_the_sample(string value, string problem)
    {
        var environment = new Dictionary<string, string> { ["Operators__admin"] = value };
        await using var web = new RunningSample("Web", [], environment, "--urls=http://127.0.0.1:0");

        await Eventually.TrueAsync(
            () => web.Output.Contains($"Operators:admin {problem}", StringComparison.Ordinal) && web.HasExited,
            () => web.Output);
    }

    [GeneratedRegex(@"http://\S+")]
    private static partial Regex Url();
}
