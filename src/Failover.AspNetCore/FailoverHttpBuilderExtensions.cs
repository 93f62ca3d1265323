using Failover;
using Failover.AspNetCore;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Configures the management API.</summary>
public static class FailoverHttpBuilderExtensions
{
    /// <summary>
    /// Configures the endpoints that <c>app.MapFailover()</c> maps. This call is optional, and multiple calls are cumulative.
    /// </summary>
    /// <param name="builder">The builder returned by <c>AddFailover</c>.</param>
    /// <param name="configure">Sets the options.</param>
    /// <example>
    /// <code>
    /// builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    ///     .ConfigureHttp(http => http.AllowAnonymousOnLoopback = builder.Environment.IsDevelopment());
    /// </code>
    /// </example>
    public static IFailoverBuilder ConfigureHttp(this IFailoverBuilder builder, Action<FailoverHttpOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(configure);
        builder.Services.Configure(configure);
        return builder;
    }
}
