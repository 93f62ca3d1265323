using System.Security.Claims;
using Failover.AspNetCore;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Cli.Serving;

/// <summary>Authenticates users by a bearer token or, in browsers, by the cookie from <see cref="SignInPage"/>.</summary>
/// <remarks>
/// The tokens are part of the configuration, so that no identity provider has to be available during an outage. Client certificates would
/// achieve that as well, but are awkward in browsers.
/// </remarks>
internal sealed class TokenAuthentication(TokenRegistry users) : IAuthenticationHandler
{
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
        var usesCookie = !header.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase);
        var token = usesCookie ? TokenCookie.Read(Context.Request) : header[Prefix.Length..].Trim();
        if (string.IsNullOrEmpty(token))
        {
            return Task.FromResult(AuthenticateResult.NoResult());
        }

        if (users.Find(token) is not { } holder)
        {
            return Task.FromResult(AuthenticateResult.Fail("The token is not valid."));
        }

        return Task.FromResult(AuthenticateResult.Success(TicketOf(holder, usesCookie)));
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

    private static AuthenticationTicket TicketOf(TokenHolder holder, bool usesCookie)
    {
        var identity = new ClaimsIdentity([new Claim(ClaimTypes.Name, holder.Name)], Scheme);
        if (holder.Operates)
        {
            identity.AddClaim(new Claim(ClaimTypes.Role, OperatorRole));
        }

        // Signing out would not remove a bearer token, such as one that a proxy adds.
        if (usesCookie)
        {
            identity.AddClaim(new Claim(Permissions.SignOutClaim, ""));
        }

        return new AuthenticationTicket(new ClaimsPrincipal(identity), Scheme);
    }
}
