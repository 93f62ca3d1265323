using System.Collections.Concurrent;
using System.Net;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static Failover.AspNetCore.Tests.Guides.OperatorsHttpSnippets;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>Policies get the request as their resource, and an election only if they have a handler for it.</summary>
public sealed class PolicyResourceTests
{
    private const string Act = "/failover/elections/orders/resume";

    /// <summary>A conventional policy, which inspects the user, the request or any other resource.</summary>
    [Fact]
    public async Task A_policy_without_election_requirements_is_evaluated_once_per_request()
    {
        var asked = new ConcurrentQueue<object?>();
        await using var host = await OperatorHost.StartAsync(services: services =>
        {
            services.AddSingleton<IAuthorizationHandler, OfRequest>();
            services.AddSingleton<IAuthorizationHandler, OfAnything>();
            services.AddSingleton<IAuthorizationHandler, Teams.Handler>();
            services.AddAuthorizationBuilder().AddPolicy(FailoverPolicies.Operate, policy => policy
                .RequireRole("operators")
                .RequireClaim("name")
                .AddRequirements(new Marked(), new Present())
                .RequireAssertion(context =>
                {
                    asked.Enqueue(context.Resource);
                    return context.Resource is HttpContext http && http.GetEndpoint() is not null;
                }));
            services.Configure<FailoverHttpOptions>(options => options.ViewPolicy = "none");
        });

        foreach (var path in new[] { "status", "elections", "elections/elsewhere", "members", "audit", "requests" })
        {
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.GetAsync("/failover/" + path, ("X-Mark", "1"))));
        }

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.PostAsync(Act, "{}", ("X-Mark", "1"))));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.PostAsync("/failover/members/n2/undrain", "{}", ("X-Mark", "1"))));
        Assert.Equal(8, asked.Count);
        Assert.All(asked, resource => Assert.IsAssignableFrom<HttpContext>(resource));

        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(host.PostAsync(Act, "{}")));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(host.PostAsync(Act, "{}", ("X-Mark", "1"), (TestScheme.Header, "role=operators"))));
    }

    [Fact]
    public async Task Both_kinds_of_requirements_may_be_in_one_policy()
    {
        await using var host = await StartAsync(policy => policy
            .RequireAssertion(context => context.Resource is HttpContext http && http.Request.Headers.ContainsKey("X-Mark"))
            .AddRequirements(new OwnTeam()));

        Assert.Equal(["orders"], await ElectionsAsync(host, "name=olga;team=orders", "X-Mark"));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(host.GetAsync("/failover/elections", (TestScheme.Header, "name=olga;team=orders"))));
    }

    /// <summary>An application's customers are also authenticated, but must not see its members.</summary>
    [Fact]
    public async Task A_policy_with_only_election_requirements_needs_one_visible_election()
    {
        await using var host = await StartAsync(policy => policy.AddRequirements(new OwnTeam()));

        Assert.Equal(["orders"], await ElectionsAsync(host, "name=olga;team=orders"));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.PostAsync(Act, "{}", (TestScheme.Header, "name=olga;team=orders"))));
        Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync(host.GetAsync("/failover/members", (TestScheme.Header, null))));
        foreach (var path in new[] { "members", "elections", "elections/orders", "" })
        {
            Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(host.GetAsync("/failover/" + path, (TestScheme.Header, "name=customer"))));
        }

        var problem = await OperatorHost.ReadProblemAsync(
            await host.PostAsync("/failover/alerts/test", "{}", (TestScheme.Header, "name=customer")), HttpStatusCode.Forbidden);
        Assert.Equal("the application's policy Failover.Operate does not grant you access to any election", problem.GetProperty("detail").GetString());
    }

    [Fact]
    public async Task A_hidden_election_cannot_be_operated()
    {
        await using var host = await OperatorHost.StartAsync(services: services => services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireRole("operators").AddRequirements(new OwnTeam()))
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireRole("operators")));

        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(host.PostAsync(Act, "{}", (TestScheme.Header, OperatorHost.Operator + ";team=other"))));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.PostAsync(Act, "{}", (TestScheme.Header, OperatorHost.Operator + ";team=orders"))));
    }

    [Fact]
    public async Task Development_mode_grants_access_to_all_elections()
    {
        await using var host = await StartAsync(
            policy => policy.RequireRole("operators").AddRequirements(new OwnTeam()), options => options.AllowAnonymousOnLoopback = true);

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.GetAsync("/failover/elections/elsewhere", (TestScheme.Header, null))));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(host.PostAsync("/failover/members/n2/undrain", "{}", (TestScheme.Header, null))));
        var permissions = await OperatorHost.ReadAsync(await host.GetAsync("/failover/permissions", (TestScheme.Header, null)));
        Assert.Equal(
            """{"actor":"anonymous","canSignOut":false,"seesAll":true,"operates":true,"changesVoters":true,"exceptElections":[],"exceptMembers":[]}""",
            permissions.GetRawText());
    }

    private static Task<OperatorHost> StartAsync(Action<AuthorizationPolicyBuilder> operate, Action<FailoverHttpOptions>? options = null) =>
        OperatorHost.StartBareAsync(services =>
        {
            services.AddAuthentication(TestScheme.Name).AddScheme<AuthenticationSchemeOptions, TestScheme>(TestScheme.Name, null);
            services.AddAuthorizationBuilder().AddPolicy(FailoverPolicies.Operate, operate);
            services.Configure(options ?? (_ => { }));
        });

    private static async Task<List<string>> ElectionsAsync(OperatorHost host, string who, string mark = "X-None") =>
    [
        .. (await OperatorHost.ReadAsync(await host.GetAsync("/failover/elections", (TestScheme.Header, who), (mark, "1"))))
            .EnumerateArray().Select(election => election.GetProperty("name").GetString()!),
    ];

    private static async Task<HttpStatusCode> StatusAsync(Task<HttpResponseMessage> request)
    {
        using var response = await request;
        return response.StatusCode;
    }

    private sealed class Marked : IAuthorizationRequirement;

    private sealed class Present : IAuthorizationRequirement;

    private sealed class OfRequest : AuthorizationHandler<Marked, HttpContext>
    {
        protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, Marked requirement, HttpContext resource)
        {
            if (resource.Request.Headers.ContainsKey("X-Mark"))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }

    private sealed class OfAnything : AuthorizationHandler<Present, object>
    {
        protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, Present requirement, object resource)
        {
            context.Succeed(requirement);
            return Task.CompletedTask;
        }
    }
}
