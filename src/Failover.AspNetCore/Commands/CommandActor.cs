using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Requires every command to have an actor name for the audit trail.</summary>
internal static class CommandActor
{
    /// <summary>The caller's name.</summary>
    /// <exception cref="ProblemException">The caller has no valid name.</exception>
    public static string Of(Caller caller) => caller.Actor ?? throw new ProblemException(
        StatusCodes.Status403Forbidden,
        "your identity has no name of 1 to 200 characters for the audit trail: configure authentication to set one, or specify " +
        $"its claim in {nameof(FailoverHttpOptions.ActorClaim)}");
}
