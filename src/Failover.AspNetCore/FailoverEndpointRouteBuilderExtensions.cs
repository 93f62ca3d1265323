using System.Diagnostics.CodeAnalysis;
using Failover.AspNetCore.Commands;
using Failover.AspNetCore.Dashboard;
using Failover.AspNetCore.Events;
using Failover.AspNetCore.OpenApi;
using Failover.AspNetCore.Overviews;
using Failover.AspNetCore.Queries;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Adds the Failover management API and dashboard to an application.</summary>
public static class FailoverEndpointRouteBuilderExtensions
{
    /// <summary>
    /// Maps the dashboard and the management API: status, explanations, the audit trail, events, commands and load balancer probes. Reads
    /// require the <c>Failover.View</c> authorization policy, and commands require <c>Failover.Operate</c>. If the application defines
    /// neither, these endpoints return 403 with an explanation.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="prefix">The path prefix of the endpoints. Default: <c>/failover</c>.</param>
    /// <returns>A builder for all the endpoints.</returns>
    /// <exception cref="InvalidOperationException"><c>AddFailover</c> was not called.</exception>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">The options are out of range.</exception>
    /// <example>
    /// <code>
    /// builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("orders");
    /// builder.Services.AddAuthorizationBuilder().AddPolicy(FailoverPolicies.Operate, policy => policy.RequireRole("operators"));
    /// var app = builder.Build();
    /// app.MapFailover("/failover");
    /// </code>
    /// </example>
    public static IEndpointConventionBuilder MapFailover(
        this IEndpointRouteBuilder endpoints, [StringSyntax("Route")] string prefix = "/failover")
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        ArgumentNullException.ThrowIfNull(prefix);
        if (endpoints.ServiceProvider.GetService<IServiceProviderIsService>()?.IsService(typeof(IFailoverOperations)) == false)
        {
            throw new InvalidOperationException("MapFailover requires Failover services. Call builder.Services.AddFailover(...) first.");
        }

        var api = new ManagementApi(endpoints.ServiceProvider);
        FailoverRoute[] described =
        [
            .. new QueryRoutes(api).All(),
            .. new OverviewRoutes(api).All(),
            new PermissionRoute(api).Route,
            .. new LeaderRoutes(api).All(),
            .. new CommandRoutes(api).All(),
            .. new BalanceRoutes(api).All(),
            .. new AlertRoutes(api).All(),
            new EventRoute(api).Route,
        ];
        FailoverRoute[] routes =
        [
            .. described,
            OpenApiRoute.For(described),
            .. DashboardRoutes.All(DashboardFiles.Of(typeof(FailoverEndpointRouteBuilderExtensions).Assembly)),
        ];
        return RouteMapper.Map(endpoints.MapGroup(prefix), api, routes);
    }
}
