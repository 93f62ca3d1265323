using Failover.Sessions;

namespace Failover.Operations;

/// <summary>A member, with or without a vote, as the replicated log has it. Immutable.</summary>
public sealed record MemberStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// Where the others dial it; for a member without a vote where it was found, or nothing where it cannot be dialled.
    /// </summary>
    public required string ClusterAddress { get; init; }

    /// <summary>Whether it has no vote: it joined, and is not in the list of members.</summary>
    public bool IsJoined { get; init; }

    /// <summary>Whether an operator could give it a vote: it has none, is connected, and keeps a data directory.</summary>
    public bool CanGetVote { get; init; }

    /// <summary>Its open session, or null.</summary>
    public SessionId? Session { get; init; }

    /// <summary>
    /// Why the responding member's view may be out of date, or null. While it is set,
    /// <see cref="Session"/> and <see cref="Leads"/> are only the last known values.
    /// </summary>
    public string? Outage { get; init; }

    /// <summary>The address it advertises to applications, or null.</summary>
    public string? Address { get; init; }

    /// <summary>Its labels.</summary>
    public IReadOnlyDictionary<string, string> Labels
    {
        get;
        init => field = value ?? ReadOnlyDictionary<string, string>.Empty;
    } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>Why it reports itself unfit to lead, or null.</summary>
    public string? Unfit { get; init; }

    /// <summary>Who keeps it from leading, or null.</summary>
    public OperatorNote? Drained { get; init; }

    /// <summary>Whether the answering member takes it for the coordinator.</summary>
    public bool IsCoordinator { get; init; }

    /// <summary>The elections it leads; at most 100 are listed.</summary>
    public IReadOnlyList<string> Leads { get; init => field = value ?? []; } = [];
}
