using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Evaluates a policy per election for one caller, and caches the results for the lifetime of the request or event stream. Not thread-safe.
/// </summary>
internal sealed class ElectionPermission(
    IPolicyEvaluator evaluator, AuthenticateResult authentication, HttpContext context, AuthorizationPolicy policy)
{
    private readonly Dictionary<string, bool> _known = new(StringComparer.Ordinal);

    /// <summary>Whether the policy grants the caller access to an election.</summary>
    public async ValueTask<bool> AllowsAsync(string election)
    {
        if (!_known.TryGetValue(election, out var isAllowed))
        {
            var decision = await evaluator.AuthorizeAsync(policy, authentication, context, new ElectionResource(election));
            _known[election] = isAllowed = decision.Succeeded;
        }

        return isAllowed;
    }
}
