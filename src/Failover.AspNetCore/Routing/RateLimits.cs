using System.Threading.RateLimiting;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>
/// Per-caller rate limits, so that a runaway script can neither evict the audit history nor starve other callers. Load balancer probes are
/// cheap and are not counted.
/// </summary>
internal sealed class RateLimits(FailoverHttpOptions options) : IDisposable
{
    private const int SecondsOfAMinute = 60;

    /// <summary>The maximum queueing time. A script that sends requests sequentially is throttled instead of rejected.</summary>
    private const int SecondsToWait = 5;

    private readonly PartitionedRateLimiter<Caller> _reads = Create(options.MaxReadsPerMinute);
    private readonly PartitionedRateLimiter<Caller> _commands = Create(options.MaxCommandsPerMinute);

    /// <summary>Counts a request. A request over the limit is queued, or rejected if the queue is full.</summary>
    /// <exception cref="Refusal">The queue is full.</exception>
    public async ValueTask CountAsync(Audience audience, Caller caller, CancellationToken cancellationToken)
    {
        if (audience == Audience.Open)
        {
            return;
        }

        var isCommand = audience == Audience.Operate;
        using var permit = await (isCommand ? _commands : _reads).AcquireAsync(caller, cancellationToken: cancellationToken);
        if (!permit.IsAcquired)
        {
            var most = isCommand ? $"{options.MaxCommandsPerMinute} commands" : $"{options.MaxReadsPerMinute} requests";
            throw new Refusal(
                StatusCodes.Status429TooManyRequests,
                $"you have sent more than {most} in a minute to this member; the request was not executed, so retry it shortly");
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _reads.Dispose();
        _commands.Dispose();
    }

    private static PartitionedRateLimiter<Caller> Create(int mostPerMinute) => PartitionedRateLimiter.Create<Caller, string>(caller =>
        RateLimitPartition.GetTokenBucketLimiter(caller.Key, _ => new TokenBucketRateLimiterOptions
        {
            TokenLimit = mostPerMinute,
            TokensPerPeriod = Math.Max(1, mostPerMinute / SecondsOfAMinute),
            QueueLimit = mostPerMinute / SecondsOfAMinute * SecondsToWait,
            ReplenishmentPeriod = TimeSpan.FromSeconds(Math.Max(1.0, (double)SecondsOfAMinute / mostPerMinute)),
        }));
}
