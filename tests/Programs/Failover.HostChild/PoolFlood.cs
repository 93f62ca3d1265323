using Microsoft.Extensions.Logging;

namespace Failover.HostChild;

/// <summary>
/// Starves the thread pool as an application does, with a long queue of work items that block. Unlike with <see cref="PoolStarver"/>, the
/// pool keeps adding threads, so timers still fire. It is a log provider in order to notice that the member has won a Raft election.
/// </summary>
internal sealed class PoolFlood : ILoggerProvider, ILogger
{
    /// <summary>The pool adds about two threads per second, so it never reaches the end of the queue.</summary>
    private const int Blockers = 1_000;

    private const int ElectedEvent = 4065;

    private readonly Lock _lock = new();
    private Flood? _flood;
    private bool _beginsWhenElected;

    /// <summary>Prints <c>starving</c> once the work items are queued.</summary>
    public void Begin()
    {
        using var scope = _lock.EnterScope();
        var flood = _flood = new Flood();
        for (var i = 0; i < Blockers; i++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => flood.Ended.Wait(), null);
        }

        ThreadPool.UnsafeQueueUserWorkItem(_ => flood.Drained.Set(), null);
        Console.WriteLine("starving");
    }

    /// <summary>Begins when the member has won a Raft election, which is a round trip before it can take office.</summary>
    public void BeginWhenElected()
    {
        using var scope = _lock.EnterScope();
        _beginsWhenElected = true;
        Console.WriteLine("done");
    }

    /// <summary>Prints <c>recovering</c>, or <c>not-starved</c> if the queue has drained. Cancels a pending flood.</summary>
    public void End()
    {
        using var scope = _lock.EnterScope();
        if (_flood is { } flood)
        {
            Console.WriteLine(flood.Drained.IsSet ? "not-starved" : "recovering");
            flood.Ended.Set();
        }

        (_flood, _beginsWhenElected) = (null, false);
    }

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        using var scope = _lock.EnterScope();
        if (_beginsWhenElected && eventId.Id == ElectedEvent)
        {
            _beginsWhenElected = false;
            Begin();
        }
    }

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose() => End();

    /// <summary>The events are not disposed, because queued work items still use them after the flood has ended.</summary>
    private sealed record Flood(ManualResetEventSlim Ended, ManualResetEventSlim Drained)
    {
        public Flood()
            : this(new(), new())
        {
        }
    }
}
