using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// The source of all loggers of the library, none of which throws. Inject it instead of <see cref="ILoggerFactory"/> or
/// <see cref="ILogger{TCategoryName}"/>.
/// </summary>
internal sealed class GuardedLoggerFactory(ILoggerFactory inner) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new GuardedLogger(inner, categoryName);

    public void AddProvider(ILoggerProvider provider) => inner.AddProvider(provider);

    /// <summary>Does nothing, because the host owns the inner factory.</summary>
    public void Dispose()
    {
    }
}
