using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>The coordinator's settings, already validated.</summary>
internal sealed record CoordinatorSettings
{
    /// <summary>The longest stop timeout that members need not announce, because every handover waits long enough for it.</summary>
    public static readonly TimeSpan CoveredStopTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The member this coordinator runs on.</summary>
    public required string Self { get; init; }

    /// <summary>The configured voters; see <see cref="Elections.ClusterState.VotersOr"/>.</summary>
    public required IReadOnlyCollection<string> Members { get; init; }

    /// <summary>Returns the address that this member's settings have for a member, or null.</summary>
    public Func<string, string?> FindConfiguredAddress { get; init; } = static _ => null;

    /// <summary>
    /// Returns the voter set in this member's data directory, or null. An operator may have corrected its addresses offline.
    /// </summary>
    public Func<Elections.VoterList?> FindStoredVoters { get; init; } = static () => null;

    public required Timing Timing { get; init; }

    /// <summary>Whether a refused connection proves a crash (rule 6).</summary>
    public bool ConfirmCrashes { get; init; } = true;

    /// <summary>Which operator commands are accepted through non-voting members.</summary>
    public NonVoterCommands NonVoterCommands { get; init; }

    /// <summary>How long a new election waits for the other configured members before its first promotion.</summary>
    public TimeSpan FirstLeaderWait { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long a partition set waits for its members when it is new, or after the whole cluster has restarted. Also replaces
    /// <see cref="FirstLeaderWait"/> for many elections that need approval, and for the listed keys of such a group.
    /// </summary>
    public TimeSpan FirstPartitionWait { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long a group's complete key source must lack a key before its member retires the orphan. It is the delay of this coordinator's
    /// alerts, which non-voting members are not configured with, so they also use it for <see cref="StuckService.IsOverdue"/>.
    /// </summary>
    public TimeSpan OrphanDelay { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Whether this member has no webhook or command, so that it sends no notifications while it coordinates.</summary>
    public bool LacksAlertReceiver { get; init; }

    /// <summary>How long a new coordinator waits for open sessions to reconnect before it promotes.</summary>
    public TimeSpan SettleTime { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The minimum time for which a handover waits; see <see cref="Leaderships.HandOverTimeouts"/>.</summary>
    public TimeSpan HandOverTimeout { get; init; } = 2 * CoveredStopTimeout;

    /// <summary>
    /// How long to wait for the voters to probe the old leader before a promotion request is opened without their results.
    /// </summary>
    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>How often the voters repeat that probe while a promotion request is open.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The minimum time between revisions of a promotion request.</summary>
    public TimeSpan RevisionTime { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a leader is quarantined after an operator makes it resign.</summary>
    public TimeSpan ResignationQuarantine { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a coordinator that also leads an election waits before it first steps down for a member that leads none.</summary>
    public TimeSpan FirstStepDownDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum step-down delay. The delay doubles with each attempt.</summary>
    public TimeSpan MaxStepDownDelay { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>How long a leader has to release in a forced promotion before its renewals are no longer confirmed.</summary>
    public TimeSpan ForceDelay => Timing.Lease * (1 + Timing.ClockRateTolerance);

    /// <summary>The lease settings that this member announces.</summary>
    public LeaseRules LeaseRules => LeaseRules.Of(Timing.Lease, Timing.ClockRateTolerance, !ConfirmCrashes);
}
