using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Events;

/// <summary>
/// Limits the number of open event streams per member and, optionally, per caller, so that one caller cannot use them all.
/// </summary>
internal sealed class StreamLimiter(FailoverHttpOptions options)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _callers = new(StringComparer.Ordinal);
    private int _open;

    /// <summary>Acquires a slot, which is released when the result is disposed.</summary>
    /// <exception cref="ProblemException">A limit has been reached.</exception>
    public IDisposable Acquire(Caller caller)
    {
        lock (_lock)
        {
            if (_open >= options.MaxEventStreams)
            {
                throw new ProblemException(
                    StatusCodes.Status503ServiceUnavailable,
                    $"this member has reached its limit of {options.MaxEventStreams} open event streams; retry, or use another member");
            }

            var count = _callers.GetValueOrDefault(caller.Key);
            if (count >= options.MaxEventStreamsPerCaller)
            {
                throw new ProblemException(
                    StatusCodes.Status429TooManyRequests,
                    $"you have reached your limit of {count} open event streams on this member; close one first");
            }

            _open++;
            _callers[caller.Key] = count + 1;
            return new Slot(this, caller.Key);
        }
    }

    private void Release(string caller)
    {
        lock (_lock)
        {
            _open--;
            if (--_callers[caller] == 0)
            {
                _callers.Remove(caller);
            }
        }
    }

    private sealed class Slot(StreamLimiter limiter, string caller) : IDisposable
    {
        public void Dispose() => limiter.Release(caller);
    }
}
