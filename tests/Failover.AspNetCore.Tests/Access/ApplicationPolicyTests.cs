using System.Net;
using System.Security.Claims;
using System.Text.Encodings.Web;
using Failover.AspNetCore.Tests.Support;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using static System.Net.HttpStatusCode;

namespace Failover.AspNetCore.Tests.Access;

/// <summary>Which of the application's own policies apply to the endpoints, with and without the authorization middleware.</summary>
public sealed class ApplicationPolicyTests
{
    private const string Customer = "name=carol;role=customers";

    private static readonly AuthorizationPolicy CustomersOnly =
        new AuthorizationPolicyBuilder(CustomerScheme.Name).RequireRole("customers").Build();

    private static readonly Responses Unavailable = new(ServiceUnavailable, ServiceUnavailable, ServiceUnavailable);
    private static readonly Responses Unrestricted = new(Anonymous: OK, Customer: OK, Operator: OK);
    private static readonly Responses SignedInOnly = new(Anonymous: Unauthorized, Customer: OK, Operator: OK);
    private static readonly Responses OperatorsOnly = new(Anonymous: Unauthorized, Customer: Forbidden, Operator: OK);

    [Fact]
    public async Task An_application_without_authorization_services_serves_the_public_endpoints()
    {
        await using var host = await OperatorHost.StartBareAsync();

        Assert.Equal(Unrestricted, await GetLeaderAsync(host, "/failover"));
    }

    [Fact]
    public async Task An_application_that_calls_UseRouting_does_not_need_UseAuthorization()
    {
        await using var host = await OperatorHost.StartAsync(routes: app => app.UseRouting());

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_fallback_policy_does_not_apply_or_replace_the_user(bool callsUseRouting)
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app =>
            {
                if (callsUseRouting)
                {
                    app.UseRouting();
                }

                app.MapGet("/orders", () => "");
            },
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder().SetFallbackPolicy(CustomersOnly));

        using var other = await host.GetAsync("/orders");
        Assert.Equal(Forbidden, other.StatusCode);
        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Theory]
    [InlineData(ServiceLifetime.Singleton)]
    [InlineData(ServiceLifetime.Transient)]
    public async Task The_fallback_policy_of_a_custom_provider_does_not_apply_or_replace_the_user(ServiceLifetime lifetime)
    {
        await using var host = await OperatorHost.StartAsync(services: services => AddCustomerScheme(services).Add(
            new ServiceDescriptor(typeof(IAuthorizationPolicyProvider), typeof(CustomerFallbackProvider), lifetime)));

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Fact]
    public async Task A_fallback_policy_that_a_custom_provider_returns_only_for_later_requests_does_not_apply()
    {
        await using var host = await OperatorHost.StartAsync(services: services =>
            AddCustomerScheme(services).AddSingleton<IAuthorizationPolicyProvider, CustomerFallbackProvider>());
        var provider = (CustomerFallbackProvider)host.Services.GetRequiredService<IAuthorizationPolicyProvider>();

        // Routing builds the endpoints during the first request.
        provider.Fallback = null;
        Assert.Equal(Unrestricted, await GetLeaderAsync(host, "/failover"));
        provider.Fallback = CustomersOnly;

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Fact]
    public async Task The_fallback_policy_of_a_provider_with_separate_options_does_not_apply()
    {
        var provider = new DefaultAuthorizationPolicyProvider(Options.Create(new AuthorizationOptions { FallbackPolicy = CustomersOnly }));
        await using var host = await OperatorHost.StartAsync(services: services =>
            AddCustomerScheme(services).AddSingleton<IAuthorizationPolicyProvider>(provider));

        Assert.Equal(Unrestricted, await GetLeaderAsync(host, "/failover"));
    }

    [Fact]
    public async Task A_custom_provider_may_require_asynchronous_disposal()
    {
        await using var host = await OperatorHost.StartAsync(services: services =>
            services.AddTransient<IAuthorizationPolicyProvider, AsyncDisposableProvider>());

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Fact]
    public async Task A_custom_result_handler_that_needs_a_request_can_block_the_endpoints()
    {
        await using var host = await OperatorHost.StartAsync(services: services =>
            services.AddHttpContextAccessor().AddScoped<IAuthorizationMiddlewareResultHandler>(provider =>
                provider.GetRequiredService<IHttpContextAccessor>().HttpContext is null
                    ? throw new InvalidOperationException("There is no request.")
                    : new MaintenanceHandler()));

        Assert.Equal(Unavailable, await GetStatusAsync(host, "/failover"));
    }

    [Fact]
    public async Task A_custom_result_handler_can_block_the_endpoints()
    {
        await using var host = await OperatorHost.StartAsync(services: services =>
            services.AddSingleton<IAuthorizationMiddlewareResultHandler, MaintenanceHandler>());

        Assert.Equal(Unavailable, await GetLeaderAsync(host, "/failover"));
        Assert.Equal(Unavailable, await GetStatusAsync(host, "/failover"));
    }

    [Theory]
    [InlineData(ServiceLifetime.Singleton)]
    [InlineData(ServiceLifetime.Scoped)]
    public async Task A_result_handler_may_read_the_endpoints_while_it_is_constructed(ServiceLifetime lifetime)
    {
        await using var host = await StartWithTimeoutAsync(services => services.Add(new ServiceDescriptor(
            typeof(IAuthorizationMiddlewareResultHandler),
            provider =>
            {
                _ = provider.GetRequiredService<EndpointDataSource>().Endpoints;
                return new MaintenanceHandler();
            },
            lifetime)));

        Assert.Equal(Unavailable, await GetStatusAsync(host, "/failover"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_authorization_options_may_read_the_endpoints_while_they_are_configured(bool hasFallbackPolicy)
    {
        await using var host = await StartWithTimeoutAsync(services =>
            AddCustomerScheme(services).AddOptions<AuthorizationOptions>().Configure<EndpointDataSource>((options, source) =>
            {
                _ = source.Endpoints;
                options.FallbackPolicy = hasFallbackPolicy ? CustomersOnly : null;
            }));

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Fact]
    public async Task Options_that_read_the_endpoints_do_not_make_UseAuthorization_necessary()
    {
        await using var host = await StartWithTimeoutAsync(
            services => services.AddOptions<AuthorizationOptions>()
                .Configure<EndpointDataSource>((options, source) => _ = source.Endpoints),
            routes: app => app.UseRouting());

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/failover");
    }

    [Fact]
    public async Task RequireAuthorization_without_a_policy_applies_the_default_policy()
    {
        await using var host = await OperatorHost.StartAsync(routes: app =>
        {
            app.MapFailover("/direct").RequireAuthorization();
            app.MapGroup("/admin").RequireAuthorization().MapFailover();
        });

        Assert.Equal(SignedInOnly, await GetLeaderAsync(host, "/direct"));
        Assert.Equal(SignedInOnly, await GetLeaderAsync(host, "/admin/failover"));
        Assert.Equal(OperatorsOnly, await GetStatusAsync(host, "/admin/failover"));
        Assert.Equal(Unrestricted, await GetLeaderAsync(host, "/failover"));
    }

    [Fact]
    public async Task RequireAuthorization_without_a_policy_also_applies_if_there_is_a_fallback_policy()
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app => app.MapGroup("/admin").RequireAuthorization().MapFailover(),
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder().SetFallbackPolicy(CustomersOnly));

        Assert.Equal(SignedInOnly, await GetLeaderAsync(host, "/admin/failover"));
        Assert.Equal(OperatorsOnly, await GetStatusAsync(host, "/admin/failover"));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(TestScheme.Name)]
    public async Task A_user_of_the_default_policy_does_not_become_an_operator(string? requiredScheme)
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app => app.MapGroup("/admin").RequireAuthorization(new AuthorizeAttribute { AuthenticationSchemes = requiredScheme })
                .MapFailover(),
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder()
                .SetDefaultPolicy(new AuthorizationPolicyBuilder(CustomerScheme.Name).RequireRole("guests").Build())
                .AddPolicy(FailoverPolicies.View, policy => policy.RequireRole("operators", "guests")));

        Assert.Equal(OperatorsOnly, await GetStatusAsync(host, "/admin/failover"));
        Assert.Equal(OperatorsOnly, await SendAsync(user => host.PostAsync("/admin/failover/elections/orders/resume", "{}", user)));
    }

    [Fact]
    public async Task A_user_of_another_scheme_does_not_become_an_operator_if_the_default_policy_also_names_the_default_scheme()
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app => app.MapFailover("/direct").RequireAuthorization(),
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder()
                .SetDefaultPolicy(new AuthorizationPolicyBuilder(TestScheme.Name, CustomerScheme.Name).RequireAuthenticatedUser().Build())
                .AddPolicy(FailoverPolicies.View, policy => policy.RequireRole("operators", "guests")));

        Assert.Equal(OperatorsOnly, await GetStatusAsync(host, "/direct"));
    }

    [Theory]
    [InlineData]
    [InlineData(TestScheme.Name)]
    public async Task Roles_that_middleware_changes_count_if_the_default_policy_names_no_other_scheme(params string[] schemes)
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app =>
            {
                app.Use(SwapRoles);
                app.MapFailover("/direct").RequireAuthorization();
            },
            services: services => services.AddAuthorizationBuilder()
                .SetDefaultPolicy(new AuthorizationPolicyBuilder(schemes).RequireAuthenticatedUser().Build()));

        var swapped = new Responses(Anonymous: Unauthorized, Customer: OK, Operator: Forbidden);
        Assert.Equal(swapped, await GetStatusAsync(host, "/direct"));
        Assert.Equal(swapped, await SendAsync(user => host.PostAsync("/direct/elections/orders/resume", "{}", user)));

        static Task SwapRoles(HttpContext context, RequestDelegate next)
        {
            if (context.User.Identity?.Name is { } name)
            {
                var role = context.User.IsInRole("operators") ? "customers" : "operators";
                Claim[] claims = [new(ClaimTypes.Name, name), new(ClaimTypes.Role, role)];
                context.User = new ClaimsPrincipal(new ClaimsIdentity(claims, TestScheme.Name));
            }

            return next(context);
        }
    }

    [Fact]
    public async Task A_requirement_that_names_only_a_scheme_applies()
    {
        await using var host = await OperatorHost.StartAsync(routes: app =>
            app.MapFailover("/direct").RequireAuthorization(new AuthorizeAttribute { AuthenticationSchemes = TestScheme.Name }));

        Assert.Equal(SignedInOnly, await GetLeaderAsync(host, "/direct"));
    }

    [Fact]
    public async Task A_named_policy_applies_instead_of_the_default_policy()
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app => app.MapGroup("/admin").RequireAuthorization("Everyone").MapFailover(),
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder()
                .SetDefaultPolicy(CustomersOnly)
                .AddPolicy("Everyone", policy => policy.RequireAssertion(_ => true)));

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/admin/failover");
    }

    [Fact]
    public async Task AllowAnonymous_exempts_the_endpoints_from_a_group_and_keeps_the_policies_of_Failover()
    {
        await using var host = await OperatorHost.StartAsync(
            routes: app => app.MapGroup("/admin").RequireAuthorization().MapFailover().AllowAnonymous(),
            services: services => AddCustomerScheme(services).AddAuthorizationBuilder().SetDefaultPolicy(CustomersOnly));

        await AssertOnlyFailoverPoliciesApplyAsync(host, "/admin/failover");
    }

    // Failover's policies name no scheme here, so they would deny the operator if CustomerScheme had replaced the user.
    private static async Task AssertOnlyFailoverPoliciesApplyAsync(OperatorHost host, string prefix)
    {
        Assert.Equal(Unrestricted, await GetLeaderAsync(host, prefix));
        Assert.Equal(OperatorsOnly, await GetStatusAsync(host, prefix));
        Assert.Equal(OperatorsOnly, await SendAsync(user => host.PostAsync($"{prefix}/elections/orders/resume", "{}", user)));
        Assert.Single(host.Operations.Commands);
    }

    // A deadlock while the endpoints are built would block the calling thread.
    private static Task<OperatorHost> StartWithTimeoutAsync(Action<IServiceCollection> services, Action<WebApplication>? routes = null) =>
        Task.Run(() => OperatorHost.StartAsync(routes: routes, services: services))
            .WaitAsync(Eventually.Limit, TestContext.Current.CancellationToken);

    private static Task<Responses> GetLeaderAsync(OperatorHost host, string prefix) =>
        SendAsync(user => host.GetAsync($"{prefix}/elections/elsewhere/leader", user));

    private static Task<Responses> GetStatusAsync(OperatorHost host, string prefix) =>
        SendAsync(user => host.GetAsync($"{prefix}/status", user));

    private static async Task<Responses> SendAsync(Func<(string Name, string? Value), Task<HttpResponseMessage>> send)
    {
        using var anonymous = await send((TestScheme.Header, null));
        using var customer = await send((TestScheme.Header, Customer));
        using var @operator = await send((TestScheme.Header, OperatorHost.Operator));
        return new Responses(anonymous.StatusCode, customer.StatusCode, @operator.StatusCode);
    }

    private static IServiceCollection AddCustomerScheme(IServiceCollection services) =>
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, CustomerScheme>(CustomerScheme.Name, null).Services;

    private sealed record Responses(HttpStatusCode Anonymous, HttpStatusCode Customer, HttpStatusCode Operator);

    /// <summary>Authenticates every request as a guest, who is neither a customer nor an operator.</summary>
    private sealed class CustomerScheme(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logger, UrlEncoder encoder)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
    {
        public const string Name = "Customers";

        protected override Task<AuthenticateResult> HandleAuthenticateAsync()
        {
            var guest = new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Name, "guest"), new(ClaimTypes.Role, "guests")], Name));
            return Task.FromResult(AuthenticateResult.Success(new AuthenticationTicket(guest, Name)));
        }
    }

    private sealed class MaintenanceHandler : IAuthorizationMiddlewareResultHandler
    {
        public Task HandleAsync(
            RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult authorizeResult)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return Task.CompletedTask;
        }
    }

    private sealed class AsyncDisposableProvider(IOptions<AuthorizationOptions> options)
        : DefaultAuthorizationPolicyProvider(options), IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await Task.Yield();
    }

    private sealed class CustomerFallbackProvider(IOptions<AuthorizationOptions> options) : IAuthorizationPolicyProvider
    {
        private readonly DefaultAuthorizationPolicyProvider _configured = new(options);

        public AuthorizationPolicy? Fallback { get; set; } = CustomersOnly;

        public Task<AuthorizationPolicy?> GetPolicyAsync(string policyName) => _configured.GetPolicyAsync(policyName);

        public Task<AuthorizationPolicy> GetDefaultPolicyAsync() => _configured.GetDefaultPolicyAsync();

        public Task<AuthorizationPolicy?> GetFallbackPolicyAsync() => Task.FromResult(Fallback);
    }
}
