using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>What a coordinator needs to know; validated before it gets here.</summary>
internal sealed record CoordinatorSettings
{
    /// <summary>The member this coordinator runs on.</summary>
    public required string Self { get; init; }

    /// <summary>The members that vote by the settings; see <see cref="Elections.ClusterState.VotersOr"/>.</summary>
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

    /// <summary>How long a new coordinator waits for the open sessions to come back before it promotes.</summary>
    public TimeSpan SettleTime { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How long a leader may take to release in a hand-over.</summary>
    public TimeSpan HandOverTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long the members may take to look for an old leader before a promotion request is opened without what they see.
    /// </summary>
    public TimeSpan LookTimeout { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>How often the members look again while a promotion request is open.</summary>
    public TimeSpan LookInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a revision of a promotion request stands at least, whatever changes.</summary>
    public TimeSpan RevisionTime { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a leader that an operator let resign is not a candidate.</summary>
    public TimeSpan ResignationQuarantine { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a coordinator that also leads waits before it first steps down in favour of a member that does not lead.</summary>
    public TimeSpan FirstStepDownDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The longest such delay; it doubles with each try.</summary>
    public TimeSpan LongestStepDownDelay { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>How long to wait before proposing again after a proposal failed.</summary>
    public TimeSpan ProposalRetryDelay { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>How long a leader that is replaced by force may take to release before its renewals are no longer confirmed.</summary>
    public TimeSpan ForceDelay => Timing.Lease * (1 + Timing.ClockRateTolerance);

    /// <summary>What this member says about its own lease.</summary>
    public LeaseRules LeaseRules => LeaseRules.Of(Timing.Lease, Timing.ClockRateTolerance, !ConfirmCrashes);
}
