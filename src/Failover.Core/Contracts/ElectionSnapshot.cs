using System.Text.Json.Serialization;

namespace Failover;

/// <summary>An immutable view of an election, as of the log entries that this member has applied. It may already be out of date.</summary>
/// <remarks>
/// Check <see cref="Leadership.IsHeld"/> before acting as leader. A snapshot does not prove that a leadership is still held. A leader
/// whose lease expires reports the vacancy without waiting for the log, and takes <see cref="Since"/> from its own clock.
/// </remarks>
public sealed record ElectionSnapshot
{
    /// <summary>The name of the election.</summary>
    public required string Election { get; init; }

    /// <summary>The group and the key of the election, or null if it belongs to no group.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ElectionKey? Key { get; init; }

    /// <summary>
    /// The term of the current leader, which may be another member, or of the last leader during a vacancy; 0 before the first leader. To
    /// fence writes, use <see cref="Leadership.Term"/> instead.
    /// </summary>
    public required long Term { get; init; }

    /// <summary>The current leader, or null if the election has no leader.</summary>
    public LeaderInfo? Leader { get; init; }

    /// <summary>The cause of the current vacancy, or of the vacancy that preceded the current leader.</summary>
    public VacancyCause Cause { get; init; }

    /// <summary>When the current leadership or vacancy began, by the coordinator's wall clock. For display only.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Whether the leader in this snapshot is a session of this member.</summary>
    public bool IsSelf { get; init; }

    /// <summary>Whether an operator has paused promotions.</summary>
    public bool IsPaused { get; init; }

    /// <summary>Whether the election has no leader.</summary>
    public bool IsVacant => Leader is null;
}
