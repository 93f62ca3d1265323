using System.Net;
using System.Security.Claims;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Access;

/// <summary>The sender of an authorized request, as recorded in the audit trail.</summary>
/// <param name="Actor">The caller's name, or null if the identity has no name that is valid for the audit trail.</param>
/// <param name="Method">The authentication method.</param>
/// <param name="Address">The remote IP address, after the application's forwarded-headers middleware, if any.</param>
internal sealed record Caller(string? Actor, string Method, string? Address)
{
    private const int MaxMethodLength = 100;
    private const string SubjectClaim = "sub";
    private const string DevelopmentActor = "anonymous";
    private const string DevelopmentMethod = "development";

    /// <summary>The elections that the caller may view and operate.</summary>
    public ElectionAccess Elections { get; init; } = ElectionAccess.Everything;

    /// <summary>The request's user before a policy's authentication schemes replaced it, if the caller satisfied a policy.</summary>
    public ClaimsPrincipal? OriginalUser { get; init; }

    /// <summary>The partition key for per-caller limits.</summary>
    public string Key => Actor ?? Address ?? "";

    /// <summary>Creates a caller from the request's authenticated user.</summary>
    public static Caller Of(HttpContext context, string? actorClaim)
    {
        var user = context.User;
        var identity = user.Identities.FirstOrDefault(candidate => candidate.IsAuthenticated);
        var actor = identity is null ? null : ActorOf(user, identity, actorClaim);
        return new Caller(IsUsable(actor) ? actor : null, MethodOf(identity?.AuthenticationType), AddressOf(context));
    }

    /// <summary>Creates the anonymous local caller of development mode.</summary>
    public static Caller Developer(HttpContext context) => new(DevelopmentActor, DevelopmentMethod, AddressOf(context));

    /// <summary>Creates the note that attributes a command to this caller.</summary>
    public OperatorNote CreateNote(string key, string? reason) => new(Actor!, reason, key, Method, Address);

    private static bool IsUsable(string? actor) =>
        !string.IsNullOrWhiteSpace(actor) && actor.Length <= CommandLimits.Actor && PlainText.IsPlain(actor);

    private static string MethodOf(string? type) => type switch
    {
        null or "" => "authenticated",
        // These values are reserved in the audit trail.
        OperatorNote.Application or DevelopmentMethod => "http-" + type,
        { Length: > MaxMethodLength } => type[..MaxMethodLength],
        _ => type,
    };

    private static string? AddressOf(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } address ? Plain(address).ToString() : null;

    private static IPAddress Plain(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static string? ActorOf(ClaimsPrincipal user, ClaimsIdentity identity, string? actorClaim)
    {
        if (actorClaim is not null)
        {
            return user.FindFirstValue(actorClaim);
        }

        return identity.Name ?? user.FindFirstValue(SubjectClaim) ?? user.FindFirstValue(ClaimTypes.NameIdentifier);
    }
}
