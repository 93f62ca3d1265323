using System.Net;
using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Samples.Tests.Guides;

/// <summary>The identity provider of the authentication recipes. The application gets its metadata directly, without a request.</summary>
internal static class FakeIdentityProvider
{
    private const string Issuer = "https://identity.example";

    private static readonly SymmetricSecurityKey SigningKey = new(RandomNumberGenerator.GetBytes(32));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static void ReplaceBearerMetadata(WebApplicationBuilder builder) => builder.Services.Configure<JwtBearerOptions>(
        JwtBearerDefaults.AuthenticationScheme, bearer => bearer.Configuration = new() { Issuer = Issuer, SigningKeys = { SigningKey } });

    public static void AddOpenIdConnect(WebApplicationBuilder builder) => builder.Services.AddAuthentication().AddOpenIdConnect(openId =>
    {
        openId.ClientId = "orders";
        openId.Configuration = new()
        {
            Issuer = Issuer,
            AuthorizationEndpoint = $"{Issuer}/authorize",
            SigningKeys = { SigningKey },
        };
    });

    /// <summary>Follows the challenge, and posts the token to the application.</summary>
    public static async Task SignInAsync(HttpClient browser)
    {
        using var challenge = await browser.GetAsync("/failover/", Token);
        var request = QueryHelpers.ParseQuery(challenge.Headers.Location!.Query);
        var response = new Dictionary<string, string>
        {
            ["state"] = request["state"].ToString(),
            ["id_token"] = IssueToken("nonce", request["nonce"].ToString()),
        };
        Assert.Equal(HttpStatusCode.Redirect, await AuthenticatedSite.PostAsync(browser, "/signin-oidc", response));
    }

    public static string IssueToken(string claim, string value) => new JsonWebTokenHandler().CreateToken(
        new SecurityTokenDescriptor
        {
            Issuer = Issuer,
            Audience = "orders",
            SigningCredentials = new(SigningKey, SecurityAlgorithms.HmacSha256),
            Subject = new ClaimsIdentity([new("sub", "id-alice"), new("roles", "operators"), new(claim, value)]),
        });
}
