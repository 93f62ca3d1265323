using System.Collections.Immutable;
using Failover.Elections;

namespace Failover.Sessions;

/// <summary>What a member's session needs to know; validated before it gets here.</summary>
internal sealed record MemberSettings
{
    public required string Member { get; init; }

    /// <summary>A random id of this process.</summary>
    public required Guid Process { get; init; }

    /// <summary>Whether this member starts without a vote.</summary>
    public bool IsJoined { get; init; }

    /// <summary>See <see cref="SessionState.CanVote"/>.</summary>
    public bool CanVote { get; init; }

    /// <summary>See <see cref="SessionMessage.Hello.ClusterAddress"/>.</summary>
    public string? ClusterAddress { get; init; }

    public string? Address { get; init; }

    public IReadOnlyDictionary<string, string> Labels { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>What this member is a candidate for; empty for a witness.</summary>
    public ImmutableArray<Enrolment> Enrolments { get; init; } = [];

    public required Timing Timing { get; init; }

    /// <summary>Whether nothing but the end of its lease proves the end of this process.</summary>
    public bool LeaseExpiryOnly { get; init; }

    /// <summary>The elections whose leader services do not outlive their leadership: the process ends first.</summary>
    public IReadOnlySet<string> EndsWithServicesOf { get; init; } = ReadOnlySet<string>.Empty;

    /// <summary>How long to wait before dialling or greeting again after that failed.</summary>
    public TimeSpan RetryDelay { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>After this long without an answer the channel is given up and dialled again.</summary>
    public TimeSpan SilenceLimit => Timing.Lease / 2;

    public LeaseRules LeaseRules => LeaseRules.Of(Timing.Lease, Timing.ClockRateTolerance, LeaseExpiryOnly);

    /// <summary>What this member says of a session when it greets the coordinator.</summary>
    public SessionState Describe(SessionId session, bool isJoined, string? unfit) => new()
    {
        Id = session,
        Process = Process,
        IsJoined = isJoined,
        CanVote = CanVote,
        Lease = LeaseRules,
        Address = Address,
        Labels = Labels,
        Unfit = unfit,
    };
}
