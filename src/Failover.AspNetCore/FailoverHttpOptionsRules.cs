using Microsoft.Extensions.Options;

namespace Failover.AspNetCore;

/// <summary>Validates <see cref="FailoverHttpOptions"/>.</summary>
internal static class FailoverHttpOptionsRules
{
    public const int MaxStreams = 10_000;

    private const int MaxPerMinute = 1_000_000;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxHeartbeatInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan MaxStreamDuration = TimeSpan.FromDays(1);

    /// <summary>Throws one exception that lists every invalid option.</summary>
    public static void Check(FailoverHttpOptions options)
    {
        string[] errors =
        [
            .. Text(nameof(options.ViewPolicy), options.ViewPolicy),
            .. Text(nameof(options.OperatePolicy), options.OperatePolicy),
            .. options.ActorClaim is null ? [] : Text(nameof(options.ActorClaim), options.ActorClaim),
            .. Range(nameof(options.MaxEventStreams), options.MaxEventStreams, 1, MaxStreams),
            .. Range(nameof(options.MaxEventStreamsPerCaller), options.MaxEventStreamsPerCaller, 1, MaxStreams),
            .. Range(nameof(options.MaxCommandsPerMinute), options.MaxCommandsPerMinute, 1, MaxPerMinute),
            .. Range(nameof(options.MaxReadsPerMinute), options.MaxReadsPerMinute, 1, MaxPerMinute),
            .. Range(nameof(options.HeartbeatInterval), options.HeartbeatInterval, Second, MaxHeartbeatInterval),
            .. Range(nameof(options.EventStreamDuration), options.EventStreamDuration, Second, MaxStreamDuration),
        ];
        if (errors.Length > 0)
        {
            throw new OptionsValidationException(nameof(FailoverHttpOptions), typeof(FailoverHttpOptions), errors);
        }
    }

    private static IEnumerable<string> Text(string name, string value) =>
        string.IsNullOrWhiteSpace(value) ? [$"{name} must not be empty."] : [];

    private static IEnumerable<string> Range<T>(string name, T value, T min, T max)
        where T : IComparable<T> =>
        value.CompareTo(min) < 0 || value.CompareTo(max) > 0 ? [$"{name} is {value}; it must be from {min} to {max}."] : [];
}
