using Failover.AspNetCore.Redirects;
using Microsoft.AspNetCore.Routing;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Redirects requests to the leader of an election.</summary>
public static class LeaderRedirectExtensions
{
    /// <summary>
    /// Runs an endpoint, or a group of endpoints, only on the leader. Other members return a 307 redirect to the leader's
    /// <c>AdvertisedAddress</c> with the same path and query. While the election has no leader, they return 503 with <c>Retry-After</c>
    /// without reading the body.
    /// </summary>
    /// <remarks>
    /// The redirect adds a <c>failover-term</c> query parameter, which prevents redirect loops while members disagree about the leader. It
    /// is removed before the endpoint runs. Most clients drop the <c>Authorization</c> header when redirected to another host, so a
    /// client that uses <c>RouteToLeader</c> gets 421 instead, and retries by itself.
    /// </remarks>
    /// <typeparam name="TBuilder">The type of the builder.</typeparam>
    /// <param name="builder">The builder returned by <c>MapGet</c>, <c>MapGroup</c> or a similar method.</param>
    /// <param name="election">The name of an election that is registered in this host.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">The name is empty.</exception>
    /// <example>
    /// <code>
    /// app.MapPost("/orders", (Order order, OrderDesk desk) => desk.Accept(order)).RedirectToLeader("orders");
    /// </code>
    /// </example>
    public static TBuilder RedirectToLeader<TBuilder>(this TBuilder builder, string election)
        where TBuilder : IEndpointConventionBuilder
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(election);
        builder.Add(endpoint =>
        {
            if (endpoint.RequestDelegate is { } next)
            {
                endpoint.RequestDelegate = context => LeaderRedirect.ForElectionAsync(context, election, next);
            }
        });
        return builder;
    }

    /// <summary>
    /// Runs an endpoint, or a group of endpoints, only on the leader of the key in its route. Other members respond as described for
    /// <see cref="RedirectToLeader{TBuilder}(TBuilder, string)"/>, or with 404 if the key has no election, and 400 if it is invalid.
    /// </summary>
    /// <typeparam name="TBuilder">The type of the builder.</typeparam>
    /// <param name="builder">The builder returned by <c>MapGet</c>, <c>MapGroup</c> or a similar method.</param>
    /// <param name="group">The name of an election group that is registered in this host.</param>
    /// <param name="routeParameter">The route parameter whose value is the key. Keys are case-sensitive.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">A name is empty.</exception>
    /// <example>
    /// <code>
    /// app.MapPost("/tenants/{id}/import", (string id) => Results.Accepted()).RedirectToLeader("tenant", routeParameter: "id");
    /// </code>
    /// </example>
    public static TBuilder RedirectToLeader<TBuilder>(this TBuilder builder, string group, string routeParameter)
        where TBuilder : IEndpointConventionBuilder
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(group);
        ArgumentException.ThrowIfNullOrWhiteSpace(routeParameter);
        builder.Add(endpoint =>
        {
            if (endpoint is RouteEndpointBuilder { RoutePattern: var route } && route.GetParameter(routeParameter) is null)
            {
                throw new InvalidOperationException(
                    $"RedirectToLeader(\"{group}\", \"{routeParameter}\") needs the parameter {{{routeParameter}}} in the route " +
                    $"'{route.RawText}'. Pass the name of the route parameter that contains the key.");
            }

            if (endpoint.RequestDelegate is { } next)
            {
                endpoint.RequestDelegate = context => LeaderRedirect.ForKeyAsync(context, group, routeParameter, next);
            }
        });
        return builder;
    }
}
