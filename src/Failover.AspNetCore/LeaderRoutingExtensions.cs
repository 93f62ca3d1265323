using Failover;
using Failover.AspNetCore.Clients;
using Microsoft.Extensions.Http;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Routes the requests of an <see cref="HttpClient"/> to the leader of an election.</summary>
public static class LeaderRoutingExtensions
{
    /// <summary>Lets callers use relative URIs. The reserved domain never resolves, should a request bypass the handler.</summary>
    private static readonly Uri Placeholder = new("http://leader.invalid/");

#pragma warning disable RS0026 // The overloads differ in their required parameters.
    /// <summary>Sends every request to the <c>AdvertisedAddress</c> of the current leader, and waits while there is none.</summary>
    /// <remarks>
    /// A request is retried only if it was certainly not processed: no connection was established, or the response is 421. If the leader
    /// is lost before it responds, the request fails with an <see cref="HttpRequestException"/> and may or may not have been processed.
    /// The handler runs after all other delegating handlers, so that each retry of a resilience handler is routed again.
    /// Those handlers do not see the leader's address, and their timeouts include the wait for a leader.
    /// A body can be sent again if it is a string, an array or a seekable stream, or if it has at most 4 MiB. Otherwise the request is not
    /// retried, and the caller receives the 421 response.
    /// </remarks>
    /// <param name="builder">The builder returned by <c>AddHttpClient</c> or <c>AddGrpcClient</c>.</param>
    /// <param name="election">The election's name. This host must be a member of the cluster, but need not be a candidate.</param>
    /// <param name="configure">Changes the timeouts.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">The name is empty, or the builder is that of <c>ConfigureHttpClientDefaults</c>.</exception>
    /// <example>
    /// <code>
    /// services.AddHttpClient("dispatcher").RouteToLeader("dispatcher");
    /// </code>
    /// </example>
    public static IHttpClientBuilder RouteToLeader(
        this IHttpClientBuilder builder, string election, Action<LeaderRoutingOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(election);
        return AddHandler(builder, election, null, configure);
    }

    /// <summary>
    /// Sends every request to the leader of its key, in a partition set or an election group, and waits while there is none.
    /// </summary>
    /// <remarks>Retries and cancellation work as they do for a single election.</remarks>
    /// <param name="builder">The builder returned by <c>AddHttpClient</c>.</param>
    /// <param name="partitionSet">The name of the partition set or election group. This host need not run its service.</param>
    /// <param name="partitionKey">Returns a request's key, for example from its path, a header or its options.</param>
    /// <param name="configure">Changes the timeouts.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">The name is empty, or the builder is that of <c>ConfigureHttpClientDefaults</c>.</exception>
    public static IHttpClientBuilder RouteToLeader(
        this IHttpClientBuilder builder,
        string partitionSet,
        Func<HttpRequestMessage, string> partitionKey,
        Action<LeaderRoutingOptions>? configure = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(partitionSet);
        ArgumentNullException.ThrowIfNull(partitionKey);
        return AddHandler(builder, partitionSet, partitionKey, configure);
    }
#pragma warning restore RS0026

    private static IHttpClientBuilder AddHandler(
        IHttpClientBuilder builder, string name, Func<HttpRequestMessage, string>? partitionKey, Action<LeaderRoutingOptions>? configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (builder.Name is null)
        {
            throw new ArgumentException(
                "RouteToLeader would send the requests of every client to the leader. Call it on a named or typed client instead.",
                nameof(builder));
        }

        var options = new LeaderRoutingOptions();
        configure?.Invoke(options);

        // First, so that other filters still see the real primary handler.
        if (!builder.Services.Any(service => !service.IsKeyedService && service.ImplementationInstance is PrimaryHandlerFilter))
        {
            builder.Services.Insert(0, ServiceDescriptor.Singleton<IHttpMessageHandlerBuilderFilter>(new PrimaryHandlerFilter()));
        }

        // A singleton, because the factory replaces its handlers every few minutes.
        builder.Services.AddKeyedSingleton(options, (services, _) => new LeaderDirectory(services, options));
        builder.Services.PostConfigure<HttpClientFactoryOptions>(builder.Name, factory => factory.HttpMessageHandlerBuilderActions.Add(
            pipeline =>
            {
                if (pipeline.AdditionalHandlers.OfType<LeaderRoutingHandler>().FirstOrDefault() is { } previous)
                {
                    pipeline.AdditionalHandlers.Remove(previous);
                }

                pipeline.AdditionalHandlers.Add(new LeaderRoutingHandler(
                    name, partitionKey, options, pipeline.Services.GetRequiredKeyedService<LeaderDirectory>(options)));
            }));
        return builder.ConfigureHttpClient(client => client.BaseAddress ??= Placeholder);
    }
}
