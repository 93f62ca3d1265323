using System.Security.Claims;
using Failover.AspNetCore;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Net.Http.Headers;

namespace Failover.Cli.Serving;

/// <summary>Authenticates users by a bearer token or, in browsers, by the cookie from <see cref="SignInPage"/>.</summary>
/// <remarks>
/// The tokens are part of the configuration, so that no identity provider has to be available during an outage. Client certificates would
/// achieve that as well, but are awkward in browsers.
/// </remarks>
internal sealed class TokenAuthentication(TokenRegistry users) : IAuthenticationHandler
{
    public const string Cookie = "failover-token";

    private const string Scheme = "token";
    private const string Prefix = "Bearer ";
    private const string OperatorRole = "operator";

    private HttpContext? _context;

    private HttpContext Context => _context ?? throw new InvalidOperationException("The handler has not been initialized.");

    public Task InitializeAsync(AuthenticationScheme scheme, HttpContext context)
    {
        _context = context;
        return Task.CompletedTask;
    }

    public Task<AuthenticateResult> AuthenticateAsync()
    {
        var header = Context.Request.Headers.Authorization.ToString();
        var token = header.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase)
            ? header[Prefix.Length..].Trim()
            : ReadCookie();
        if (string.IsNullOrEmpty(token))
        {
            return Task.FromResult(AuthenticateResult.NoResult());
        }

        if (users.Find(token) is not { } holder)
        {
            return Task.FromResult(AuthenticateResult.Fail("The token is not valid."));
        }

        return Task.FromResult(AuthenticateResult.Success(TicketOf(holder)));
    }

    /// <summary>Redirects page requests to the sign-in page, and returns 401 for all others.</summary>
    public Task ChallengeAsync(AuthenticationProperties? properties)
    {
        var request = Context.Request;
        if (!users.IsEmpty
            && HttpMethods.IsGet(request.Method)
            && request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal))
        {
            Context.Response.Redirect(DashboardPath.LinkFrom(request.Path, SignInPage.Name));
            return Task.CompletedTask;
        }

        Context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        Context.Response.Headers.WWWAuthenticate = "Bearer";
        return Task.CompletedTask;
    }

    public Task ForbidAsync(AuthenticationProperties? properties)
    {
        Context.Response.StatusCode = StatusCodes.Status403Forbidden;
        return Task.CompletedTask;
    }

    /// <summary>Registers the scheme and the authorization policies.</summary>
    public static void AddTo(IServiceCollection services, TokenRegistry users)
    {
        services.AddSingleton(users);
        services.AddAuthenticationCore(options =>
        {
            options.AddScheme<TokenAuthentication>(Scheme, displayName: null);
            options.DefaultScheme = Scheme;
        });
        services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireAuthenticatedUser())
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireRole(OperatorRole));
    }

    /// <summary>A browser also sends the cookies of other clusters on the same host, after the one with the longest path.</summary>
    private string? ReadCookie() => CookieHeaderValue.TryParseList(Context.Request.Headers.Cookie!, out var cookies)
        ? cookies.Where(cookie => cookie.Name == Cookie).Select(cookie => Uri.UnescapeDataString(cookie.Value.AsSpan())).FirstOrDefault()
        : null;

    private static AuthenticationTicket TicketOf(TokenHolder holder)
    {
        var identity = new ClaimsIdentity([new Claim(ClaimTypes.Name, holder.Name)], Scheme);
        if (holder.Operates)
        {
            identity.AddClaim(new Claim(ClaimTypes.Role, OperatorRole));
        }

        return new AuthenticationTicket(new ClaimsPrincipal(identity), Scheme);
    }
}
