using System.Net;
using System.Security.Claims;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Failover.AspNetCore.Tests.Guides;

/// <summary>The guide's two quick sign-in methods open the dashboard, and nothing else does.</summary>
public sealed class SignInTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_key_opens_the_dashboard()
    {
        var builder = CreateBuilder(policy => policy.RequireAuthenticatedUser());
        builder.Configuration["OperatorKey"] = "s3cret";
        await using var app = OperatorsHttpSnippets.Key(builder);
        using var browser = await StartAsync(app);

        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.GetAsync("/failover/status", Cancelled)).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await SignInAsync("wrong")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.GetAsync("/failover/status", Cancelled)).StatusCode);

        Assert.Equal("/failover/", (await SignInAsync("s3cret")).RequestMessage!.RequestUri!.AbsolutePath);
        Assert.Equal(HttpStatusCode.OK, (await browser.GetAsync("/failover/status", Cancelled)).StatusCode);

        Task<HttpResponseMessage> SignInAsync(string key) => browser.PostAsync(
            "/sign-in", new FormUrlEncodedContent(new Dictionary<string, string> { ["name"] = "alice", ["key"] = key }), Cancelled);
    }

    /// <summary>With the settings and the token that <c>dotnet user-jwts</c> makes.</summary>
    [Fact]
    public async Task A_token_of_user_jwts_opens_the_dashboard()
    {
        const string scheme = "Authentication:Schemes:Bearer";
        var secret = new byte[32];
        new Random(1).NextBytes(secret);
        var builder = CreateBuilder(policy => policy.RequireRole("operators"));
        builder.Configuration[$"{scheme}:ValidAudiences:0"] = "http://localhost:5000";
        builder.Configuration[$"{scheme}:ValidIssuer"] = "dotnet-user-jwts";
        builder.Configuration[$"{scheme}:SigningKeys:0:Issuer"] = "dotnet-user-jwts";
        builder.Configuration[$"{scheme}:SigningKeys:0:Value"] = Convert.ToBase64String(secret);
        await using var app = OperatorsHttpSnippets.UserJwts(builder);
        using var browser = await StartAsync(app);
        var token = new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = "dotnet-user-jwts",
            Audience = "http://localhost:5000",
            Subject = new ClaimsIdentity([new Claim("unique_name", "alice"), new Claim("role", "operators")]),
            SigningCredentials = new SigningCredentials(new SymmetricSecurityKey(secret), SecurityAlgorithms.HmacSha256),
        });

        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.GetAsync("/failover/status", Cancelled)).StatusCode);
        Assert.Equal("/failover/", (await browser.GetAsync($"/sign-in?jwt={token}", Cancelled)).RequestMessage!.RequestUri!.AbsolutePath);
        Assert.Equal(HttpStatusCode.OK, (await browser.GetAsync("/failover/status", Cancelled)).StatusCode);
    }

    private static WebApplicationBuilder CreateBuilder(Action<Microsoft.AspNetCore.Authorization.AuthorizationPolicyBuilder> operate)
    {
        var builder = WebApplication.CreateBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<IFailoverOperations>(new FakeOperations());
        builder.Services.AddAuthorizationBuilder().AddPolicy(FailoverPolicies.Operate, operate);
        return builder;
    }

    private static async Task<HttpClient> StartAsync(WebApplication app)
    {
        app.MapFailover("/failover");
        await app.StartAsync(Cancelled);
        return new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };
    }
}
