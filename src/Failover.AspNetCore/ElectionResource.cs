using Failover.Shared;
using Microsoft.AspNetCore.Authorization;

namespace Failover.AspNetCore;

/// <summary>
/// Represents an election in resource-based authorization. A handler receives it to decide which elections a user may view or operate.
/// </summary>
/// <remarks>
/// A requirement of <see cref="FailoverPolicies.View"/> or <see cref="FailoverPolicies.Operate"/> that has an
/// <see cref="AuthorizationHandler{TRequirement, TResource}"/> for this resource is evaluated for each election. All other requirements are
/// evaluated once per request, with the <see cref="Microsoft.AspNetCore.Http.HttpContext"/> as the resource.
/// </remarks>
/// <example>
/// <code>
/// internal sealed class OwnTeam : AuthorizationHandler&lt;OwnTeam, ElectionResource&gt;, IAuthorizationRequirement
/// {
///     protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, OwnTeam requirement, ElectionResource resource)
///     {
///         if (context.User.HasClaim("team", (resource.Group ?? resource.Name).Split('-')[0]))
///         {
///             context.Succeed(requirement);
///         }
///
///         return Task.CompletedTask;
///     }
/// }
/// </code>
/// </example>
/// <param name="name">The election's name.</param>
public sealed class ElectionResource(string name)
{
    /// <summary>The election's name. In a group, it contains the key in an encoded form; use <see cref="Key"/> instead.</summary>
    public string Name { get; } = name;

    /// <summary>The election's group in lower case, or null if it belongs to none.</summary>
    public string? Group => NameSyntax.GroupOf(Name);

    /// <summary>
    /// The election's key, exactly as the application passed it. Null outside a group, and if the key is too long to be stored. To
    /// recognize any key, compare <see cref="Name"/> with <see cref="ElectionKey.Election"/>.
    /// </summary>
    public string? Key => ElectionNames.KeyOf(Name);
}
