using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Separates per-election requirements, which have a handler for <see cref="ElectionResource"/>, from the rest of a policy. The rest is
/// evaluated against the request as usual.
/// </summary>
/// <remarks>
/// Evaluating whole policies per election would break requirements that expect an <c>HttpContext</c>. Additional named policies are not
/// used either, because an application's dynamic policy provider could match their names.
/// </remarks>
internal sealed class PolicySplitter
{
    private Type[]? _perElectionTypes;

    /// <summary>Splits a policy into its per-request and per-election parts.</summary>
    public async ValueTask<SplitPolicy> SplitAsync(HttpContext context, AuthorizationPolicy policy)
    {
        // The set of handlers is fixed once the application is built, so it can be cached.
        var types = _perElectionTypes ??= await FindRequirementsAsync(context);
        if (!policy.Requirements.Any(requirement => IsPerElection(requirement, types)))
        {
            return new SplitPolicy(policy, null, false);
        }

        var parts = policy.Requirements.ToLookup(requirement => IsPerElection(requirement, types));
        var hasOthers = parts[false].Any();
        return new SplitPolicy(
            new AuthorizationPolicy(hasOthers ? parts[false] : [new DenyAnonymousAuthorizationRequirement()], policy.AuthenticationSchemes),
            new AuthorizationPolicy(parts[true], policy.AuthenticationSchemes),
            !hasOthers);
    }

    // A requirement may be its own handler.
    private static bool IsPerElection(IAuthorizationRequirement requirement, Type[] types) =>
        types.Any(type => type.IsInstanceOfType(requirement)) || FindRequirement(requirement.GetType()) is not null;

    private static async Task<Type[]> FindRequirementsAsync(HttpContext context)
    {
        // An application with a custom authorization service may have no handler provider.
        var handlers = context.RequestServices.GetService<IAuthorizationHandlerProvider>() is { } provider
            ? await provider.GetHandlersAsync(new AuthorizationHandlerContext([], context.User, null))
            : [];
        return [.. handlers.Select(handler => FindRequirement(handler.GetType())).OfType<Type>()];
    }

    /// <summary>Returns the requirement type that a handler evaluates for elections, or null.</summary>
    private static Type? FindRequirement(Type handler)
    {
        for (var type = handler; type is not null; type = type.BaseType)
        {
            if (type.IsGenericType
                && type.GetGenericTypeDefinition() == typeof(AuthorizationHandler<,>)
                && type.GetGenericArguments() is [var requirement, var resource]
                && resource == typeof(ElectionResource))
            {
                return requirement;
            }
        }

        return null;
    }
}
