using Failover.Elections;

namespace Failover.Membership;

/// <summary>
/// The one voter set that a member acts in, and the rules by which it moves to the next (docs/design/membership.md). Only the thread that
/// applies the log changes it; any thread may read it.
/// </summary>
internal sealed class ActiveConfiguration(string self, bool hasVote, long generation)
{
    private volatile bool _isOver;
    private volatile bool _isOtherHistory;

    public bool HasVote => hasVote;

    public long Generation => _isOtherHistory ? VoterList.First : generation;

    /// <summary>Whether this non-voting member has moved to another history, to which none of its stored logs belongs.</summary>
    public bool IsOtherHistory => _isOtherHistory;

    /// <summary>Entries after the end of a voter set are ignored, and their commands are retried.</summary>
    public bool AppliesEntries => !_isOver;

    /// <summary>After the end, nothing may be proposed or confirmed, because the next voter set may already have a coordinator.</summary>
    public bool MayCoordinate => !_isOver;

    /// <summary>The voter set in the data directory takes precedence over the settings.</summary>
    public static ActiveConfiguration AtStart(string self, VoterList? stored, bool startsAsNonVoter) =>
        stored is null ? new(self, !startsAsNonVoter, VoterList.First) : new(self, hasVote: true, stored.Generation);

    /// <summary>A member only ever moves to a later voter set.</summary>
    public bool Precedes(VoterList voters) => voters.Generation > Generation;

    /// <summary>Whether the log ends at a voter set: at any later one for a voter, and otherwise at one that adds this member.</summary>
    public bool EndsAt(VoterList voters) => Precedes(voters) && (hasVote || voters.Has(self));

    /// <summary>Returns true once, when the log ends.</summary>
    public bool TryEnd(ClusterState state) => !_isOver && (_isOver = state.Voters is { } voters && EndsAt(voters));

    public ActiveConfiguration Next(VoterList voters) => new(self, voters.Has(self), voters.Generation);

    /// <summary>Generations start over in another history.</summary>
    public void OnHistorySwitched() => _isOtherHistory = !hasVote;
}
