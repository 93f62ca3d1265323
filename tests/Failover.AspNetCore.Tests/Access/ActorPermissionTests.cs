using System.Security.Claims;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>The name in the permissions, which must be the one that the audit trail would record.</summary>
public sealed class ActorPermissionTests
{
    [Theory]
    [InlineData(null, "name=alice;sub=u17;role=operators", "alice")]
    [InlineData(null, "sub=u17;role=operators", "u17")]
    [InlineData("sub", "name=alice;sub=u17;role=operators", "u17")]
    [InlineData(null, "name=Zo%C3%AB%20%3Cb%3E;role=operators", "Zoë <b>")]
    public async Task The_name_is_that_of_a_command(string? actorClaim, string claims, string expected)
    {
        await using var host = await OperatorHost.StartAsync(options => options.ActorClaim = actorClaim);

        await AssertActorAsync(host, claims, expected);
    }

    [Theory]
    [InlineData(FailoverPolicies.Operate, "bob")]
    [InlineData(FailoverPolicies.View, "alice")]
    public async Task The_operate_policy_selects_the_name_if_the_policies_use_different_schemes(string policyOfBob, string expected)
    {
        await using var host = await OperatorHost.StartAsync(services: services => services
            .Configure<AuthenticationOptions>(options => options.AddScheme<BobScheme>(nameof(BobScheme), displayName: null))
            .Configure<AuthorizationOptions>(options => options.AddPolicy(
                policyOfBob, policy => policy.AddAuthenticationSchemes(nameof(BobScheme)).RequireAuthenticatedUser())));

        await AssertActorAsync(host, OperatorHost.Operator, expected);
    }

    [Theory]
    [InlineData(OperatorHost.Viewer, "victor")]
    [InlineData("role=operators", null)]
    public async Task A_caller_who_cannot_send_commands_gets_their_name_if_they_have_one(string claims, string? expected)
    {
        await using var host = await OperatorHost.StartAsync();

        var permissions = await OperatorHost.ReadAsync(await host.GetAsync("/failover/permissions", (TestScheme.Header, claims)));

        Assert.Equal(expected, permissions.TryGetProperty("actor", out var actor) ? actor.GetString() : null);
    }

    private static async Task AssertActorAsync(OperatorHost host, string claims, string expected)
    {
        var permissions = await OperatorHost.ReadAsync(await host.GetAsync("/failover/permissions", (TestScheme.Header, claims)));
        await OperatorHost.ReadAsync(await host.PostAsync("/failover/elections/orders/resume", "{}", (TestScheme.Header, claims)));

        Assert.Equal(expected, Assert.Single(host.Operations.Asked).By.Actor);
        Assert.Equal(expected, permissions.GetProperty("actor").GetString());
        Assert.False(permissions.GetProperty("canSignOut").GetBoolean());
    }

    /// <summary>Authenticates every request as bob.</summary>
    private sealed class BobScheme : IAuthenticationHandler
    {
        public Task InitializeAsync(AuthenticationScheme scheme, HttpContext context) => Task.CompletedTask;

        public Task<AuthenticateResult> AuthenticateAsync() => Task.FromResult(AuthenticateResult.Success(new AuthenticationTicket(
            new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, "bob")], nameof(BobScheme))), nameof(BobScheme))));

        public Task ChallengeAsync(AuthenticationProperties? properties) => throw new NotSupportedException();

        public Task ForbidAsync(AuthenticationProperties? properties) => throw new NotSupportedException();
    }
}
