using Failover.Diagnostics;
using Failover.Leaderships;
using Microsoft.Extensions.Logging;

namespace Failover.Testing;

/// <summary>Only logs a termination, because the process is the test runner.</summary>
internal sealed class LoggingTerminator(GuardedLoggerFactory loggers) : IProcessTerminator
{
    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.ProcessTerminator);

    public void Terminate(string message, TimeSpan flushTimeout)
    {
        var text = LogText.Of($"{message} In a test, the process keeps running.");
        _logger.Terminating(text);
    }
}
