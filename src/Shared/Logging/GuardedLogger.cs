using Microsoft.Extensions.Logging;

namespace Failover.Shared;

/// <summary>
/// Discards the exceptions of the application's logging providers. All members log the same events, so a provider that throws, such as a
/// full Windows event log, would otherwise fail all of them at once. Thread-safe.
/// </summary>
#pragma warning disable CA1031 // A provider may throw anything, and there is nowhere to report it.
internal sealed class GuardedLogger : ILogger
{
    private readonly ILoggerFactory _factory;
    private readonly string _category;
    private ILogger? _inner;

    public GuardedLogger(ILoggerFactory factory, string category)
    {
        _factory = factory;
        _category = category;
        try
        {
            _inner = factory.CreateLogger(category);
        }
        catch (Exception)
        {
            // Every use tries again.
        }
    }

    private ILogger Inner => _inner ??= _factory.CreateLogger(_category);

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull
    {
        try
        {
            return Inner.BeginScope(state) is { } scope ? new GuardedScope(scope) : null;
        }
        catch (Exception)
        {
            return null;
        }
    }

    public bool IsEnabled(LogLevel logLevel)
    {
        try
        {
            return Inner.IsEnabled(logLevel);
        }
        catch (Exception)
        {
            // The providers that work may want the message, and their filters still apply to it.
            return true;
        }
    }

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        try
        {
            Inner.Log(logLevel, eventId, state, exception, formatter);
        }
        catch (Exception)
        {
            // The other providers have received the message.
        }
    }

    private sealed class GuardedScope(IDisposable scope) : IDisposable
    {
        public void Dispose()
        {
            try
            {
                scope.Dispose();
            }
            catch (Exception)
            {
                // The scope still ends with its asynchronous flow.
            }
        }
    }
}
#pragma warning restore CA1031
