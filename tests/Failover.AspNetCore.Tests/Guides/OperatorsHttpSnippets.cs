using Microsoft.AspNetCore.Authorization;

namespace Failover.AspNetCore.Tests.Guides;

/// <summary>Authorization handlers. A test compares the one between the marks with <c>docs/operations/authentication.md</c>.</summary>
internal static class OperatorsHttpSnippets
{
    internal sealed class OwnTenant : AuthorizationHandler<OwnTenant, ElectionResource>, IAuthorizationRequirement
    {
        protected override Task HandleRequirementAsync(
            AuthorizationHandlerContext context, OwnTenant requirement, ElectionResource resource)
        {
            // The claim tenant=Acme grants only the key "Acme" of the group "tenant".
            if (resource is { Group: "tenant", Key: { } key } && context.User.HasClaim("tenant", key))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }

    // begin-snippet: ownteam
    internal sealed class OwnTeam : AuthorizationHandler<OwnTeam, ElectionResource>, IAuthorizationRequirement
    {
        protected override Task HandleRequirementAsync(
            AuthorizationHandlerContext context, OwnTeam requirement, ElectionResource resource)
        {
            // The claim team=orders grants "orders", "orders-mail" and every key of a group with such a name.
            if (context.User.HasClaim("team", (resource.Group ?? resource.Name).Split('-')[0]))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }
    // end-snippet
}
