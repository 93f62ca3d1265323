using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Keeps the application's fallback and default policies away from endpoints that have not asked for them. Those policies may be meant for
/// other users, or name an authentication scheme that would replace the user whom <see cref="RequestAuthorizer"/> checks.
/// </summary>
/// <remarks>
/// The authorization middleware uses neither policy for an endpoint that has a policy in its metadata. Such a policy is added only if it is
/// needed, because it also hides the default policy from <c>RequireAuthorization()</c>, and because ASP.NET Core 11 fails a request to
/// such an endpoint unless the middleware has run.
/// </remarks>
internal static class ImplicitPolicies
{
    private static readonly AuthorizationPolicy AllowAll = new AuthorizationPolicyBuilder().RequireAssertion(_ => true).Build();

    /// <summary>Call it after the application's conventions have been applied.</summary>
    public static void Suppress(EndpointBuilder endpoint)
    {
        if (HasUnwantedPolicy(endpoint))
        {
            endpoint.Metadata.Add(AllowAll);
        }
    }

    private static bool HasUnwantedPolicy(EndpointBuilder endpoint)
    {
        if (endpoint.Metadata.OfType<IAuthorizeData>().Any())
        {
            // AllowAnonymous disables the requirements of the default policy, but its schemes would still replace the user.
            return endpoint.Metadata.OfType<IAllowAnonymous>().Any();
        }

        return MayHaveFallbackPolicy(endpoint.ApplicationServices);
    }

    private static bool MayHaveFallbackPolicy(IServiceProvider root)
    {
        using var scope = root.CreateScope();
        if (scope.ServiceProvider.GetService<IAuthorizationPolicyProvider>() is not { } provider)
        {
            return false;
        }

        // A custom provider can return another fallback policy for each request.
        return provider.GetType() != typeof(DefaultAuthorizationPolicyProvider)
            || root.GetRequiredService<IOptions<AuthorizationOptions>>().Value.FallbackPolicy is not null;
    }
}
