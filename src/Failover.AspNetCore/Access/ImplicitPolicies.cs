using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Limits the effect of the application's fallback and default policies. They may be meant for other users, or name an authentication
/// scheme that would replace the user whom <see cref="RequestAuthorizer"/> checks.
/// </summary>
/// <remarks>
/// The authorization middleware uses neither policy for an endpoint that has a policy in its metadata. Such a policy is added only if it is
/// needed, because it also hides the default policy from <c>RequireAuthorization()</c>, and because ASP.NET Core 11 fails a request to
/// such an endpoint unless the middleware has run.
/// </remarks>
internal static class ImplicitPolicies
{
    private static readonly AuthorizationPolicy AllowAll = new AuthorizationPolicyBuilder().RequireAssertion(_ => true).Build();

    /// <summary>Whether this thread is resolving the application's authorization services for an endpoint.</summary>
    [ThreadStatic]
    private static bool IsResolvingServices;

    /// <summary>Hides both policies from an endpoint that does not request them. Call it after the application's conventions.</summary>
    public static void Suppress(EndpointBuilder endpoint)
    {
        if (NeedsExplicitPolicy(endpoint))
        {
            endpoint.Metadata.Add(AllowAll);
        }
    }

    /// <summary>
    /// Authenticates the request again if the default policy's schemes have replaced the user. <c>RequireAuthorization()</c> must only
    /// restrict access, but a user of those schemes, such as a customer, could have a role that satisfies the policy for operators.
    /// </summary>
    public static async Task RestoreUserAsync(HttpContext context)
    {
        if (context.GetEndpoint()?.Metadata is not { } metadata || metadata.GetOrderedMetadata<IAuthorizeData>() is not [_, ..] data)
        {
            return;
        }

        var provider = context.RequestServices.GetRequiredService<IAuthorizationPolicyProvider>();
        var policies = metadata.GetOrderedMetadata<AuthorizationPolicy>();
        var applied = (await AuthorizationPolicy.CombineAsync(provider, data, policies))!;
        var withoutDefault = (await AuthorizationPolicy.CombineAsync(provider, data, [.. policies, AllowAll]))!;
        if (applied.AuthenticationSchemes.All(withoutDefault.AuthenticationSchemes.Contains))
        {
            return;
        }

        if (withoutDefault.AuthenticationSchemes.Count > 0)
        {
            await context.RequestServices.GetRequiredService<IPolicyEvaluator>().AuthenticateAsync(withoutDefault, context);
            return;
        }

        var scheme = await context.RequestServices.GetRequiredService<IAuthenticationSchemeProvider>().GetDefaultAuthenticateSchemeAsync();
        if (applied.AuthenticationSchemes.All(name => name == scheme?.Name))
        {
            // The user is already that of the default scheme, and later middleware may have changed it, for example to revoke a role.
            return;
        }

        var result = scheme is null ? null : await context.AuthenticateAsync(scheme.Name);
        context.User = result?.Principal ?? new ClaimsPrincipal(new ClaimsIdentity());
    }

    private static bool NeedsExplicitPolicy(EndpointBuilder endpoint)
    {
        if (endpoint.Metadata.OfType<IAuthorizeData>().Any())
        {
            // AllowAnonymous disables the requirements of the default policy, but its schemes would still replace the user.
            return endpoint.Metadata.OfType<IAllowAnonymous>().Any();
        }

        if (IsResolvingServices)
        {
            // A service reads the endpoints while it is constructed, which builds them again. Resolving it again would never end.
            return true;
        }

        IsResolvingServices = true;
        try
        {
            // Endpoints are built synchronously. Only the disposal of a service can suspend this task.
            return CustomizesMiddlewareAsync(endpoint.ApplicationServices).GetAwaiter().GetResult();
        }
        catch (Exception)
        {
            // Only a custom service can fail here, for example because it needs a request. An exception would break all routing.
            return true;
        }
        finally
        {
            IsResolvingServices = false;
        }
    }

    private static async Task<bool> CustomizesMiddlewareAsync(IServiceProvider root)
    {
        await using var scope = root.CreateAsyncScope();
        if (scope.ServiceProvider.GetService<IAuthorizationPolicyProvider>() is not { } provider)
        {
            return false;
        }

        // A custom provider can return another fallback policy for each request.
        if (provider.GetType() != typeof(DefaultAuthorizationPolicyProvider) || await provider.GetFallbackPolicyAsync() is not null)
        {
            return true;
        }

        // A custom result handler may block or audit requests, and the middleware calls it only for an endpoint with a policy.
        return scope.ServiceProvider.GetService<IAuthorizationMiddlewareResultHandler>() is { } handler
            && handler.GetType() != typeof(AuthorizationMiddlewareResultHandler);
    }
}
