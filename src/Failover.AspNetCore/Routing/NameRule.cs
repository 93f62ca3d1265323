using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>Validates election, member and policy names.</summary>
internal static class NameRule
{
    /// <summary>Rejects a name that no election and no member can have.</summary>
    public static void CheckAny(string field, string name)
    {
        if (NameSyntax.IsValidElection(name))
        {
            return;
        }

        // The name is computed, not looked up, so it reveals nothing to a caller who may not see the election.
        if (ElectionNames.ReadAsKey(name) is { } stored)
        {
            throw new ProblemException(
                StatusCodes.Status400BadRequest,
                $"'{field}' is not a name; if the text after the '~' is a key, {ElectionNames.KeyHint(stored)}",
                field);
        }

        Check(field, name);
    }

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
