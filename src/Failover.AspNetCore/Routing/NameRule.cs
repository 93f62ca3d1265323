using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>Validates election, member and policy names.</summary>
internal static class NameRule
{
    /// <summary>Rejects a name that no election and no member can have.</summary>
    public static void CheckAny(string field, string name) => Check(field, NameSyntax.IsValidElection(name) ? null : name);

    /// <summary>Rejects an invalid name.</summary>
    public static void Check(string field, string? name)
    {
        if (name is not null && !NameSyntax.IsValid(name))
        {
            throw new ProblemException(
                StatusCodes.Status400BadRequest,
                $"'{field}' is not a name: a name is 1 to {NameSyntax.MaxLength} letters, digits, '-', '_' or '.'",
                field);
        }
    }
}
