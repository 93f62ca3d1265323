using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>The setup of a simulated cluster, drawn from the seed.</summary>
internal sealed record WorldSettings
{
    public required int Members { get; init; }

    /// <summary>The number of additional, non-voting members.</summary>
    public int Joined { get; init; }

    /// <summary>Whether operators change the voter set, which the non-voting members can then enter.</summary>
    public bool ChangesVoters { get; init; }

    /// <summary>Whether the majority is lost permanently, and a survivor is recovered.</summary>
    public bool Recovers { get; init; }

    /// <summary>Whether the last election is removed and created again.</summary>
    public bool Removes { get; init; }

    /// <summary>Whether only the non-voting members are candidates, and half of them wait to be started by a rollout.</summary>
    public bool StartsFirst { get; init; }

    /// <summary>Whether the applications join and leave the elections of a group.</summary>
    public bool HasGroup { get; init; }

    /// <summary>How many joins and leaves a member may have in flight.</summary>
    public int CandidaciesInFlight { get; init; } = 500;

    /// <summary>How long a complete list must lack a key before the orphan is retired.</summary>
    public static TimeSpan OrphanDelay => TimeSpan.FromSeconds(2);

    /// <summary>The number of elections. Every member except the witness is a candidate in each.</summary>
    public required int Elections { get; init; }

    /// <summary>The maximum number of commands in an entry, and of leaderships that a stopping member releases one by one.</summary>
    public int CommandsPerEntry { get; init; } = Coordination.EntryPlan.MaxCommands;

    /// <summary>The index of a member that is never a candidate, or -1.</summary>
    public required int Witness { get; init; }

    public required TimeSpan Lease { get; init; }

    public required bool ConfirmCrashes { get; init; }

    /// <summary>The drift of each member's clock, in parts per million.</summary>
    public required IReadOnlyList<long> ClockRates { get; init; }

    /// <summary>Whether the drift is within the configured tolerance. If not, leaders may overlap.</summary>
    public required bool DriftIsTolerated { get; init; }

    /// <summary>Whether a Raft leader steps down when it has lost its quorum.</summary>
    public required bool LeaderNoticesLostQuorum { get; init; }

    /// <inheritdoc cref="RaftGroup.UsesPreVote"/>
    public bool UsesPreVote { get; init; } = true;

    /// <summary>Whether voters skip the election timeout when the coordinator's address refuses connections.</summary>
    /// <remarks>They always skip it when they receive the announcement of a step-down.</remarks>
    public bool ElectsEarly { get; init; }

    /// <summary>Whether lease durations change between restarts, as in a rolling upgrade.</summary>
    public bool LeasesDiffer { get; init; }

    /// <summary>The host whose clock drifts far more than the others, and whose tolerance allows for that; null for none.</summary>
    public int? DriftingHost { get; init; }

    /// <summary>Whether lagging Raft members receive and acknowledge the log in parts.</summary>
    public bool SendsInParts { get; init; }

    /// <summary>The maximum latency between two hosts, in microseconds.</summary>
    public required long MaxDelay { get; init; }

    public required IReadOnlyList<int> Priorities { get; init; }

    /// <summary>The initial policy of each election. The default is automatic promotion.</summary>
    public IReadOnlyList<PromotionPolicy> Policies { get; init; } = [];

    /// <summary>The zone of each member.</summary>
    public IReadOnlyList<string> Zones { get; init; } = [];

    public static readonly TimeSpan HandOverTimeout = TimeSpan.FromSeconds(4);

    public TimeSpan HeartbeatInterval => Lease / 26;

    public static TimeSpan RenewalIntervalOf(TimeSpan lease) => lease / 8;

    public static TimeSpan SafetyMarginOf(TimeSpan lease) => lease / 20;

    /// <summary>The clock tolerance that is configured on a host.</summary>
    public double ToleranceOf(int hostId) => hostId == DriftingHost ? 0.15 : 0.02;

    /// <summary>Returns the same cluster with one clock that is 12% slow or fast.</summary>
    public WorldSettings WithDriftingHost(Prng random)
    {
        var hostId = random.Below(Members);
        var rate = random.Chance(70) ? -120_000 : 120_000;
        return this with { DriftingHost = hostId, ClockRates = [.. ClockRates.Select((known, at) => at == hostId ? rate : known)] };
    }

    public bool IsWitness(int hostId) => hostId == Witness || (StartsFirst && hostId < Members);

    public PromotionPolicy PolicyOf(int election) => election < Policies.Count ? Policies[election] : PromotionPolicy.Automatic;

    public IReadOnlyDictionary<string, string> LabelsOf(int hostId) => hostId < Zones.Count
        ? new Dictionary<string, string> { ["zone"] = Zones[hostId] }
        : System.Collections.ObjectModel.ReadOnlyDictionary<string, string>.Empty;

    public static string NameOf(int member) => RaftGroup.NameOf(member);

    public static WorldSettings Draw(Prng random)
    {
        var members = random.Weighted([5, 60, 35]) switch { 0 => 1, 1 => 3, _ => 5 };
        var isTolerated = !random.Chance(8);
        var widest = isTolerated ? 9_900 : 120_000;
        var elections = random.Weighted([60, 25, 15]) + 1;
        return new WorldSettings
        {
            Members = members,
            Elections = elections,
            Witness = members > 1 && random.Chance(15) ? random.Below(members) : -1,
            Lease = TimeSpan.FromMilliseconds(random.Chance(50) ? 1_000 : 2_000),
            ConfirmCrashes = !random.Chance(15),
            ClockRates = [.. Enumerable.Range(0, members).Select(_ => random.Weighted([1, 1, 1]) switch
            {
                0 => widest,
                1 => -widest,
                _ => random.Between(-widest, widest),
            })],
            DriftIsTolerated = isTolerated,
            LeaderNoticesLostQuorum = random.Chance(70),
            MaxDelay = random.Chance(80) ? 1_500 : 15_000,
            Priorities = [.. Enumerable.Range(0, members).Select(_ => random.Chance(70) ? 0 : random.Below(3))],
            Policies = [.. Enumerable.Range(0, elections).Select(_ => DrawPolicy(random))],
            Zones = [.. Enumerable.Range(0, members).Select(_ => random.Chance(60) ? "1" : "2")],
        };
    }

    /// <summary>Draws a policy, which an operator may also set at any time.</summary>
    public static PromotionPolicy DrawPolicy(Prng random)
    {
        var name = random.Weighted([40, 30, 20, 10]) switch
        {
            0 => PromotionPolicy.AutomaticName,
            1 => PromotionPolicy.OperatorApprovedName,
            2 => PromotionPolicy.WithinLimitsName,
            _ => CustomPolicy.Name,
        };
        if (name == PromotionPolicy.AutomaticName)
        {
            return PromotionPolicy.Automatic;
        }

        var (isWithin, byLabel) = (name == PromotionPolicy.WithinLimitsName, random.Chance(40));
        return new PromotionPolicy
        {
            Name = name,
            Approvals = random.Chance(60) ? 1 : 2,
            RequestTimeoutMs = random.Chance(35) ? random.Between(1_000, 4_000) : null,
            OnRequestTimeout = (RequestTimeoutAction)random.Below(3),
            ApproveFirstLeader = random.Chance(20),
            ApproveReturn = random.Chance(25),
            MostPromotions = isWithin && !(byLabel && random.Chance(50)) ? (int)random.Between(1, 3) : null,
            WindowMs = random.Between(1_500, 3_000),
            WithinLabel = isWithin && byLabel ? "zone" : null,
        };
    }

    public override string ToString() =>
        $"{Members} members, {(Joined > 0 ? $"{Joined} without a vote{(ChangesVoters ? " so far" : "")}, " : "")}{Elections} elections, {(Witness >= 0 ? $"witness {NameOf(Witness)}, " : "")}lease {Lease.TotalMilliseconds} ms, "
        + $"crash confirmation {(ConfirmCrashes ? "on" : "off")}, clocks [{string.Join(", ", ClockRates)}] ppm{(DriftIsTolerated ? "" : " (beyond the bound)")}, "
        + $"policies [{string.Join(", ", Policies.Select(policy => policy.Name))}], zones [{string.Join(", ", Zones)}], "
        + $"delays to {MaxDelay} us, priorities [{string.Join(", ", Priorities)}]";
}
