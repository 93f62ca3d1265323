using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Leases;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Counts the exceptions and missed progress deadlines that repeat a recent one of another election, as when a database fails under
/// hundreds of keys. Thread-safe.
/// </summary>
internal sealed class RepeatedErrors([FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider, GuardedLoggerFactory loggers)
    : IDisposable
{
    /// <summary>How long after the first error of a kind the others are counted.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);
    private readonly Lock _gate = new();
    private readonly Dictionary<Kind, Repeats> _open = [];

    /// <summary>Counts the exception if it is a repeat. Otherwise returns false, and the caller logs it in full.</summary>
    /// <param name="source">The name of the application's class that threw.</param>
    /// <param name="election">The election for which it was called.</param>
    /// <param name="error">The exception.</param>
    public bool TryCount(string source, string election, Exception error) => TryCount(source, election, error, isRetried: false);

    /// <summary>Counts the exception of a round that is retried. Its summary is only a warning, and never hides a failure.</summary>
    public bool TryCountRetried(string round, string election, Exception error) => TryCount(round, election, error, isRetried: true);

    /// <summary>Counts a missed progress deadline if the same services have just missed one. Otherwise the caller logs it.</summary>
    public bool TryCountMiss(string services, string election) => TryCount(new MissKind(services), election);

    /// <summary>Logs the counts that are still open.</summary>
    public void Dispose()
    {
        Kind[] kinds;
        lock (_gate)
        {
            kinds = [.. _open.Keys];
        }

        foreach (var kind in kinds)
        {
            Close(kind);
        }
    }

    private bool TryCount(string source, string election, Exception error, bool isRetried)
    {
        var cause = error.GetBaseException();
        var kind = new ExceptionKind(source, error.GetType(), cause.GetType(), cause.StackTrace?.Split('\n', 2)[0], isRetried);
        if (!TryCount(kind, election))
        {
            return false;
        }

        if (_logger.IsEnabled(LogLevel.Debug))
        {
            var printable = LogText.Of(error);
            _logger.ExceptionRepeated(printable, election, source);
        }

        return true;
    }

    private bool TryCount(Kind kind, string election)
    {
        lock (_gate)
        {
            if (!_open.TryGetValue(kind, out var repeats))
            {
                _open[kind] = new Repeats(election, timeProvider.CreateTimer(_ => Close(kind), null, Window, Timeout.InfiniteTimeSpan));
                return false;
            }

            if (election == repeats.First)
            {
                return false;
            }

            repeats.Others.Add(election);
        }

        return true;
    }

    private void Close(Kind kind)
    {
        Repeats? repeats;
        lock (_gate)
        {
            if (!_open.Remove(kind, out repeats))
            {
                return;
            }
        }

        repeats.Timer.Dispose();
        if (repeats.Others.Count == 0)
        {
            return;
        }

        var names = NameList.Of([.. repeats.Others.Select(ElectionNames.Display)]);
        var first = ElectionNames.Display(repeats.First);
        switch (kind)
        {
            case ExceptionKind { IsRetried: true } retried:
                _logger.RoundFailuresCounted(retried.Source, retried.Type.Name, first, repeats.Others.Count, names);
                break;
            case ExceptionKind exception:
                _logger.ExceptionsCounted(exception.Source, exception.Type.Name, first, repeats.Others.Count, names);
                break;
            default:
                _logger.MissesCounted(first, repeats.Others.Count, names);
                break;
        }
    }

    private abstract record Kind;

    private sealed record MissKind(string Services) : Kind;

    /// <summary>Excludes the message, which often names the key.</summary>
    private sealed record ExceptionKind(string Source, Type Type, Type Cause, string? ThrownAt, bool IsRetried) : Kind;

    private sealed record Repeats(string First, ITimer Timer)
    {
        public SortedSet<string> Others { get; } = new(StringComparer.Ordinal);
    }
}
