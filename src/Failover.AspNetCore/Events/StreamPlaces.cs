using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Events;

/// <summary>
/// Limits the number of open event streams per member and, optionally, per caller, so that one caller cannot use them all.
/// </summary>
internal sealed class StreamPlaces(FailoverHttpOptions options)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _callers = new(StringComparer.Ordinal);
    private int _open;

    /// <summary>Acquires a slot, which is released when the result is disposed.</summary>
    /// <exception cref="Refusal">A limit has been reached.</exception>
    public IDisposable Take(Caller caller)
    {
        lock (_lock)
        {
            if (_open >= options.MaxEventStreams)
            {
                throw new Refusal(
                    StatusCodes.Status503ServiceUnavailable,
                    $"this member has reached its limit of {options.MaxEventStreams} open event streams; retry, or use another member");
            }

            var own = _callers.GetValueOrDefault(caller.Key);
            if (own >= options.MaxEventStreamsPerCaller)
            {
                throw new Refusal(
                    StatusCodes.Status429TooManyRequests,
                    $"you have reached your limit of {own} open event streams on this member; close one first");
            }

            _open++;
            _callers[caller.Key] = own + 1;
            return new Place(this, caller.Key);
        }
    }

    private void Free(string caller)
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

    private sealed class Place(StreamPlaces places, string caller) : IDisposable
    {
        public void Dispose() => places.Free(caller);
    }
}
