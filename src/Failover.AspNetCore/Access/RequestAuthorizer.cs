using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Authorizes requests with the application's policies. It evaluates them itself, before the request is read, so that missing or misordered
/// middleware cannot expose an endpoint.
/// </summary>
internal sealed class RequestAuthorizer(FailoverHttpOptions options, Func<HttpContext, IEnumerable<string>> elections)
{
    private const string Guide = "see docs/operations/authentication.md";

    private readonly PolicySplitter _splitter = new();

    /// <summary>Authorizes a request, or responds with a challenge or a denial.</summary>
    /// <returns>The caller, or null if a response has been sent.</returns>
    /// <exception cref="ProblemException">Access is denied, and no authentication scheme can handle the denial.</exception>
    public async Task<Caller?> AuthorizeAsync(HttpContext context, AccessLevel level)
    {
        await ImplicitPolicies.RestoreUserAsync(context);
        if (level == AccessLevel.Open)
        {
            return Caller.Of(context, options.ActorClaim);
        }

        var originalUser = context.User;
        var evaluation = await EvaluateAsync(context, level);
        if (evaluation.Access is { } access)
        {
            return Caller.Of(context, options.ActorClaim) with { Elections = access, OriginalUser = originalUser };
        }

        if (evaluation.Policy is not { } policy)
        {
            return AuthorizeDeveloper(context, out var reason) ?? throw NotConfigured(level, reason);
        }

        if (evaluation.IsChallenged)
        {
            return AuthorizeDeveloper(context, out var reason) ?? await ChallengeAsync(context, policy, reason);
        }

        var denial = evaluation.AllowsNoElection ? "does not grant you access to any election" : "denies you access";
        return await ForbidAsync(context, policy, $"the application's policy {NameOf(level)} {denial}");
    }

    /// <summary>
    /// Returns the caller to whom a viewer's commands would be attributed, or null if they would be denied. The two can differ, because
    /// each policy selects its own schemes. Call it last, because it authenticates the request again.
    /// </summary>
    public async Task<Caller?> FindOperatorAsync(HttpContext context, Caller viewer)
    {
        context.User = viewer.OriginalUser ?? context.User;
        var evaluation = await EvaluateAsync(context, AccessLevel.Operate);
        if (evaluation.Access is { } access)
        {
            return Caller.Of(context, options.ActorClaim) with { Elections = access };
        }

        return evaluation.Policy is null || evaluation.IsChallenged ? AuthorizeDeveloper(context, out _) : null;
    }

    private async Task<Evaluation> EvaluateAsync(HttpContext context, AccessLevel level)
    {
        var policy = await FindPolicyAsync(context, level);
        if (policy is null || context.RequestServices.GetService<IPolicyEvaluator>() is not { } evaluator)
        {
            return new Evaluation();
        }

        var split = await _splitter.SplitAsync(context, policy);
        var authentication = await evaluator.AuthenticateAsync(policy, context);
        var decision = await evaluator.AuthorizeAsync(split.PerRequest, authentication, context, context);
        if (!decision.Succeeded)
        {
            return new Evaluation { Policy = policy, IsChallenged = decision.Challenged };
        }

        var own = FilterBy(split.PerElection);
        if (split.IsPerElectionOnly && !await AllowsAnyAsync(context, own!))
        {
            return new Evaluation { Policy = policy, AllowsNoElection = true };
        }

        if (level == AccessLevel.View)
        {
            return new Evaluation { Policy = policy, Access = Of(own, null) };
        }

        var view = await FindPolicyAsync(context, AccessLevel.View);
        var visible = view is null || view == policy ? own : FilterBy((await _splitter.SplitAsync(context, view)).PerElection);
        return new Evaluation { Policy = policy, Access = Of(visible, own) };

        ElectionPermission? FilterBy(AuthorizationPolicy? perElection) =>
            perElection is null ? null : new ElectionPermission(evaluator, authentication, context, perElection);
    }

    private static ElectionAccess Of(ElectionPermission? visible, ElectionPermission? operate) =>
        visible is null && operate is null ? ElectionAccess.Everything : new ElectionAccess(visible, operate);

    private async Task<bool> AllowsAnyAsync(HttpContext context, ElectionPermission filter)
    {
        foreach (var election in elections(context))
        {
            if (await filter.AllowsAsync(election))
            {
                return true;
            }
        }

        return false;
    }

    private async Task<AuthorizationPolicy?> FindPolicyAsync(HttpContext context, AccessLevel level)
    {
        if (context.RequestServices.GetService<IAuthorizationPolicyProvider>() is not { } policies)
        {
            return null;
        }

        var operate = options.OperatePolicy;
        return level == AccessLevel.Operate
            ? await policies.GetPolicyAsync(operate)
            : await policies.GetPolicyAsync(options.ViewPolicy) ?? await policies.GetPolicyAsync(operate);
    }

    private Caller? AuthorizeDeveloper(HttpContext context, out string? reason)
    {
        reason = null;
        if (!options.AllowAnonymousOnLoopback)
        {
            return null;
        }

        reason = DevelopmentMode.FindProblem(context);
        return reason is null ? Caller.Developer(context) : null;
    }

    private static async Task<Caller?> ChallengeAsync(HttpContext context, AuthorizationPolicy policy, string? reason)
    {
        var schemes = await SchemesAsync(context, policy, provider => provider.GetDefaultChallengeSchemeAsync());
        if (schemes.Count == 0)
        {
            throw new ProblemException(
                StatusCodes.Status403Forbidden,
                $"the application has no authentication scheme to identify you: call AddAuthentication; {Guide}{DevelopmentNote(reason)}");
        }

        foreach (var scheme in schemes)
        {
            await context.ChallengeAsync(scheme);
        }

        await ExplainAsync(context, $"{DescribeChallenge(context.Request)}{DevelopmentNote(reason)}");
        return null;
    }

    private static string DescribeChallenge(HttpRequest request) => request.Headers.Authorization.ToString() switch
    {
        "" => "authentication is required",
        var header when header.StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase) =>
            "the token was rejected: it is wrong, has expired, or is unknown to this member",
        _ => "the credentials in the Authorization header were rejected",
    };

    private static async Task<Caller?> ForbidAsync(HttpContext context, AuthorizationPolicy policy, string detail)
    {
        var schemes = await SchemesAsync(context, policy, provider => provider.GetDefaultForbidSchemeAsync());
        if (schemes.Count == 0)
        {
            throw new ProblemException(StatusCodes.Status403Forbidden, detail);
        }

        foreach (var scheme in schemes)
        {
            await context.ForbidAsync(scheme);
        }

        await ExplainAsync(context, detail);
        return null;
    }

    private static async Task<IReadOnlyList<string>> SchemesAsync(
        HttpContext context, AuthorizationPolicy policy, Func<IAuthenticationSchemeProvider, Task<AuthenticationScheme?>> fallback)
    {
        if (policy.AuthenticationSchemes.Count > 0)
        {
            return policy.AuthenticationSchemes;
        }

        return context.RequestServices.GetService<IAuthenticationSchemeProvider>() is { } provider && await fallback(provider) is { } scheme
            ? [scheme.Name]
            : [];
    }

    // The scheme may have written a custom response, such as a redirect to a sign-in page.
    private static Task ExplainAsync(HttpContext context, string detail) =>
        context.Response is
        {
            HasStarted: false,
            ContentLength: null,
            StatusCode: StatusCodes.Status401Unauthorized or StatusCodes.Status403Forbidden,
        }
            ? ResponseWriter.ProblemAsync(context, Problems.Create(context.Response.StatusCode, detail))
            : Task.CompletedTask;

    private ProblemException NotConfigured(AccessLevel level, string? reason) => new(
        StatusCodes.Status403Forbidden,
        "no authorization policy is configured for this endpoint: configure authentication and add the authorization policy " +
        $"'{NameOf(level)}', or, for local development, set {nameof(FailoverHttpOptions.AllowAnonymousOnLoopback)}; " +
        $"{Guide}{DevelopmentNote(reason)}");

    private string NameOf(AccessLevel level) => level == AccessLevel.Operate ? options.OperatePolicy : options.ViewPolicy;

    private static string DevelopmentNote(string? reason) =>
        reason is null ? "" : $". Development mode does not allow the request: {reason}";

    /// <summary>The result of evaluating a policy for a request.</summary>
    private readonly record struct Evaluation
    {
        /// <summary>The policy, or null if none is configured.</summary>
        public AuthorizationPolicy? Policy { get; init; }

        /// <summary>The elections that the caller may view and operate, or null if access is denied.</summary>
        public ElectionAccess? Access { get; init; }

        /// <summary>Whether the caller must authenticate first.</summary>
        public bool IsChallenged { get; init; }

        /// <summary>Whether the policy has only per-election requirements and grants access to no existing election.</summary>
        public bool AllowsNoElection { get; init; }
    }
}
