using Failover.AspNetCore.Redirects;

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
                endpoint.RequestDelegate = new LeaderRedirect(election, next).InvokeAsync;
            }
        });
        return builder;
    }
}
