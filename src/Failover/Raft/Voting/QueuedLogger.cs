using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Logs in order from the thread pool, so that a log provider that blocks delays no vote or heartbeat.</summary>
internal sealed class QueuedLogger : IAsyncDisposable
{
    /// <summary>Only a blocked log provider fills the queue. Later events are then dropped.</summary>
    private const int Capacity = 4_096;

    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(1);

    private readonly Channel<(Action<ILogger, DateTimeOffset> Log, DateTimeOffset At)> _queue =
        Channel.CreateBounded<(Action<ILogger, DateTimeOffset>, DateTimeOffset)>(Capacity);

    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly Task _running;

    public QueuedLogger(ILogger logger, TimeProvider time)
    {
        _logger = logger;
        _time = time;
        _running = RunAsync();
    }

    /// <summary>Queues an event if its level is enabled. <paramref name="log"/> receives the time of this call.</summary>
    public void Post(LogLevel level, Action<ILogger, DateTimeOffset> log)
    {
        if (_logger.IsEnabled(level))
        {
            _queue.Writer.TryWrite((log, _time.GetUtcNow()));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        await _running.WaitAsync(DrainTimeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync()
    {
        await foreach (var (log, at) in _queue.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            log(_logger, at);
        }
    }
}
