using Failover;
using Failover.Hosting;
using Microsoft.Extensions.Configuration;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Extension methods for adding Failover to a host.</summary>
public static class FailoverServiceCollectionExtensions
{
    /// <summary>
    /// Adds Failover without reading any configuration. Repeated calls are cumulative. Unless another call lists the voters, the host
    /// starts only in the <c>Development</c> environment, as a single-member cluster, and only if its configuration has neither
    /// <c>Failover:Members</c> nor <c>Failover:Join</c>.
    /// </summary>
    /// <param name="services">The service collection.</param>
    /// <example>
    /// <code>
    /// builder.Services.AddFailover(builder.Configuration.GetSection("Failover"));
    /// builder.Services.AddFailover().AddElection("orders").AddLeaderService&lt;OrderDispatcher&gt;("orders");
    /// </code>
    /// </example>
    public static IFailoverBuilder AddFailover(this IServiceCollection services) => FailoverServices.GetOrAdd(services);

    /// <summary>Adds Failover with a configuration section. Calls may be repeated; later settings override earlier ones.</summary>
    /// <param name="services">The service collection.</param>
    /// <param name="configuration">
    /// The section to bind to <see cref="FailoverOptions"/>. If a root configuration is passed, its <c>Failover</c> section is used.
    /// </param>
    /// <example>
    /// <code>
    /// builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    ///     .AddElection("orders", election => election.Priority = 10)
    ///     .AddLeaderService&lt;OrderDispatcher&gt;("orders")
    ///     .AddLeadershipHandler&lt;OrderAudit&gt;("orders")
    ///     .UseHealthChecks("can-lead");
    /// </code>
    /// </example>
    public static IFailoverBuilder AddFailover(this IServiceCollection services, IConfiguration configuration)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        var builder = FailoverServices.GetOrAdd(services);
        builder.Registrations.AddConfiguration(configuration);
        return builder;
    }

    /// <summary>Adds Failover and configures it in code. Calls may be repeated; later settings override earlier ones.</summary>
    /// <remarks>
    /// This reads no configuration. The host fails to start if that loses a policy, an alert receiver or TLS from its <c>Failover</c>
    /// section, so pass that section in another call.
    /// </remarks>
    /// <param name="services">The service collection.</param>
    /// <param name="configure">A delegate that configures the options when the host starts.</param>
    /// <example>
    /// <code>
    /// builder.Services.AddFailover(options =>
    /// {
    ///     options.Member = "n1";
    ///     options.Members["n1"] = "127.0.0.1:7001";
    ///     options.Members["n2"] = "127.0.0.1:7002";
    ///     options.Members["n3"] = "127.0.0.1:7003";
    /// });
    /// </code>
    /// </example>
    public static IFailoverBuilder AddFailover(this IServiceCollection services, Action<FailoverOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        var builder = FailoverServices.GetOrAdd(services);
        builder.Registrations.AddConfiguration(configure);
        return builder;
    }
}
