using System.Collections.Immutable;
using Failover.Elections;

namespace Failover.Sessions;

/// <summary>The settings of a member's session, already validated.</summary>
internal sealed record MemberSettings
{
    /// <summary>Long enough for a disk that stalls for a few seconds.</summary>
    public static readonly TimeSpan DefaultMaxStaleTime = TimeSpan.FromSeconds(10);

    public required string Member { get; init; }

    /// <summary>A random id of this process.</summary>
    public required Guid Process { get; init; }

    /// <summary>Whether this member starts as a non-voting member.</summary>
    public bool StartsAsNonVoter { get; init; }

    /// <summary>See <see cref="SessionState.CanVote"/>.</summary>
    public bool CanVote { get; init; }

    /// <summary>See <see cref="SessionMessage.Hello.ClusterAddress"/>.</summary>
    public string? ClusterAddress { get; init; }

    public string? Address { get; init; }

    public IReadOnlyDictionary<string, string> Labels { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>The elections for which this member is a candidate from the start. Empty for a witness.</summary>
    public ImmutableArray<Registration> Registrations { get; init; } = [];

    /// <summary>The partition sets for which this member is a candidate. Empty for a witness.</summary>
    public ImmutableArray<PartitionRegistration> PartitionSets { get; init; } = [];

    /// <summary>The registrations for ordinary elections and for each partition.</summary>
    public IEnumerable<Registration> AllRegistrations => Registrations.Concat(PartitionSets.SelectMany(set => set.Expand()));

    public required Timing Timing { get; init; }

    /// <summary>How long this member may apply nothing while the coordinator is ahead, before it lets its lease expire.</summary>
    public TimeSpan MaxStaleTime { get; init; } = DefaultMaxStaleTime;

    /// <summary>Whether only lease expiry proves that this process has ended.</summary>
    public bool LeaseExpiryOnly { get; init; }

    /// <summary>
    /// The elections and groups whose leader services must not outlive their leadership, even if the process has to exit.
    /// </summary>
    public IReadOnlySet<string> EndsWithServicesOf { get; init; } = ReadOnlySet<string>.Empty;

    /// <summary>With more leaderships than this, a shutdown does not cause one message for each.</summary>
    public int ManyLeaderships { get; init; } = 100;

    /// <summary>How many joins and leaves may be in flight; see <see cref="CandidacyQueue"/>.</summary>
    public int MaxCandidaciesInFlight { get; init; } = 500;

    /// <summary>How long the channel may be silent before the member reconnects.</summary>
    public TimeSpan ReceiveTimeout => Timing.Lease / 2;

    public LeaseRules LeaseRules => LeaseRules.Of(Timing.Lease, Timing.ClockRateTolerance, LeaseExpiryOnly);

    /// <summary>Creates the handshake of a session. After a membership change, the state decides whether this member votes.</summary>
    public SessionMessage.Hello CreateHello(SessionId id, ClusterState state, string? unfit)
    {
        var session = new SessionState
        {
            Id = id,
            Process = Process,
            IsNonVoter = state.Voters is { } voters ? !voters.Has(Member) : StartsAsNonVoter,
            CanVote = CanVote,
            Lease = LeaseRules,
            Address = Address,
            Labels = Labels,
            Unfit = unfit,
        };
        return new SessionMessage.Hello(session)
        {
            Origin = session.IsNonVoter ? state.Origin : null,
            ReadsStuckServices = true,
            MaxFormat = DataFormat.Latest,
            ClusterAddress = ClusterAddress,
        };
    }
}
