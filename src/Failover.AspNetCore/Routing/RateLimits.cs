using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>
/// Per-caller rate limits, so that a runaway script can neither evict the audit history nor starve other callers. Load balancer probes are
/// cheap and are not counted.
/// </summary>
internal sealed class RateLimits(FailoverHttpOptions options, TimeProvider clock)
{
    private const int ElectionsPerCommand = 100;

    private readonly TokenBuckets _reads = new(options.MaxReadsPerMinute, clock);
    private readonly TokenBuckets _commands = new(options.MaxCommandsPerMinute, clock);

    /// <summary>Counts a request. A request over the limit is queued, or rejected if the queue is full.</summary>
    /// <exception cref="ProblemException">The queue is full.</exception>
    public ValueTask CountAsync(AccessLevel level, Caller caller, CancellationToken cancellationToken) =>
        AcquireAsync(level, caller, permits: 1, cancellationToken);

    /// <summary>Counts a request that covers many elections as several. Any request fits into an unused allowance.</summary>
    /// <exception cref="ProblemException">The caller's allowance is too small now.</exception>
    public ValueTask CountElectionsAsync(AccessLevel level, Caller caller, int elections, CancellationToken cancellationToken)
    {
        var (perPermit, max) = level == AccessLevel.Operate
            ? (ElectionsPerCommand, options.MaxCommandsPerMinute)
            : (1, options.MaxReadsPerMinute);

        // The request itself has already been counted.
        return AcquireAsync(level, caller, Math.Min((elections - 1) / perPermit, max - 1), cancellationToken);
    }

    private async ValueTask AcquireAsync(AccessLevel level, Caller caller, int permits, CancellationToken cancellationToken)
    {
        if (level == AccessLevel.Open || permits <= 0)
        {
            return;
        }

        var isCommand = level == AccessLevel.Operate;
        var buckets = isCommand ? _commands : _reads;
        if (!await buckets.TryTakeAsync(caller.Key, permits, cancellationToken))
        {
            var max = isCommand
                ? CountText.Of(options.MaxCommandsPerMinute, "command")
                : CountText.Of(options.MaxReadsPerMinute, "request");
            throw new ProblemException(
                StatusCodes.Status429TooManyRequests,
                $"you have sent more than {max} in a minute to this member; the request was not executed, so retry it shortly");
        }
    }
}
