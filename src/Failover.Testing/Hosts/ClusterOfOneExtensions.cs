using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Testing;

/// <summary>Runs an application in a test without the other members in its configuration.</summary>
public static class ClusterOfOneExtensions
{
    /// <summary>
    /// Runs the application as a single-member cluster, overriding its <c>Members</c>, <c>Join</c>, certificates and data directory. The
    /// member becomes the leader shortly after startup and leaves no data behind. Call this in <c>ConfigureTestServices</c> of a
    /// <c>WebApplicationFactory</c>.
    /// </summary>
    /// <remarks>
    /// Without this call, the first host in a test process uses the default data directory, so its terms, policies and pauses persist
    /// between runs. Additional hosts use temporary directories and log event 1406.
    /// </remarks>
    /// <param name="services">The application's services, after its own registrations.</param>
    /// <returns>The same service collection.</returns>
    /// <example>
    /// <code>
    /// new WebApplicationFactory&lt;Program&gt;().WithWebHostBuilder(host =>
    ///     host.ConfigureTestServices(services => services.UseClusterOfOne()));
    /// </code>
    /// </example>
    public static IServiceCollection UseClusterOfOne(this IServiceCollection services)
    {
        ArgumentNullException.ThrowIfNull(services);
        services.AddSingleton<TemporaryDirectory>();
        services.AddSingleton<IProcessTerminator, LoggingTerminator>();
        services.AddOptions<FailoverOptions>()
            .PostConfigure<TemporaryDirectory>((options, directory) => options.MakeStandalone(directory.Path));
        return services;
    }
}
