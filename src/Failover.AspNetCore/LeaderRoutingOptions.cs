namespace Failover;

/// <summary>Options for <c>RouteToLeader</c>. Both durations must be between zero and one day.</summary>
public sealed class LeaderRoutingOptions
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(1);

    /// <summary>
    /// How long a request may wait for a leader that accepts it, before it fails with an <see cref="HttpRequestException"/>. It limits
    /// the time that the leader takes to respond only while this member cannot reach the voters. Default: 30 s.
    /// </summary>
    public TimeSpan MaxWait { get; set => field = Validate(value, nameof(MaxWait)); } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a leader that released its leadership may take to finish the requests in progress, before they are cancelled. Default:
    /// 10 s.
    /// </summary>
    public TimeSpan HandoverGrace { get; set => field = Validate(value, nameof(HandoverGrace)); } = TimeSpan.FromSeconds(10);

    private static TimeSpan Validate(TimeSpan value, string name) => value >= TimeSpan.Zero && value <= MaxDuration
        ? value
        : throw new ArgumentOutOfRangeException(nameof(value), value, $"{name} must be between zero and one day.");
}
