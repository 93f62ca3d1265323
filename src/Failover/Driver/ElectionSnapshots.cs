using Failover.Elections;
using Failover.Sessions;

namespace Failover.Driver;

/// <summary>Maps an election's state to the snapshots that applications see.</summary>
internal static class ElectionSnapshots
{
    public static ElectionSnapshot Of(ClusterState state, ElectionState election, SessionId self) => new()
    {
        Election = election.Name,
        Term = election.Term,
        Leader = election.Leader is { } leader ? Describe(state, leader) : null,
        Cause = election.Cause,
        Since = election.Since,
        IsSelf = election.Leader == self,
        IsPaused = election.Pause is not null,
    };

    /// <summary>The election just after it became vacant, even if the same entry also promoted a successor.</summary>
    public static ElectionSnapshot Of(ClusterState state, ClusterEvent.Vacated vacated) => new()
    {
        Election = vacated.Election,
        Term = vacated.Term,
        Cause = vacated.Cause,
        Since = vacated.At,
        IsPaused = state.Elections.GetValueOrDefault(vacated.Election)?.Pause is not null,
    };

    public static ElectionSnapshot Of(ClusterState state, ClusterEvent.Promoted promoted, SessionId self) => new()
    {
        Election = promoted.Election,
        Term = promoted.Term,
        Leader = Describe(state, promoted.Leader),
        Cause = promoted.Cause,
        Since = promoted.At,
        IsSelf = promoted.Leader == self,
        IsPaused = state.Elections.GetValueOrDefault(promoted.Election)?.Pause is not null,
    };

    /// <summary>
    /// The changes that a member missed because a snapshot replaced its state: one for each leadership that the history still has.
    /// </summary>
    public static IEnumerable<ElectionSnapshot> Missed(ClusterState state, ElectionState election, long lastTerm, SessionId self)
    {
        foreach (var record in election.History.Where(record => record.Term > lastTerm && record.Term < election.Term))
        {
            yield return new ElectionSnapshot
            {
                Election = election.Name,
                Term = record.Term,
                Leader = Describe(state, record.Leader),
                Cause = record.Cause,
                Since = record.At,
                IsSelf = false,
            };
        }

        yield return Of(state, election, self);
    }

    /// <summary>
    /// Returns what to publish instead of a snapshot, or null for nothing. A recovered state may be older than what watchers have seen.
    /// They then see a vacancy in their last term, until the first leader of the recovered cluster.
    /// </summary>
    public static ElectionSnapshot? WithoutRollback(ElectionSnapshot snapshot, ElectionSnapshot published, ClusterState state)
    {
        var isRollback = snapshot.Term < state.LowestTerm
            && (snapshot.Term < published.Term || (snapshot.Term == published.Term && published.IsVacant));
        if (!isRollback)
        {
            return snapshot;
        }

        if (published.IsVacant)
        {
            return null;
        }

        return published with
        {
            Leader = null,
            IsSelf = false,
            Cause = VacancyCause.Operator,
            Since = state.Audit.Records is [.., var newest] ? newest.At : published.Since,
        };
    }

    private static LeaderInfo Describe(ClusterState state, SessionId leader)
    {
        var session = state.Find(leader);
        return new LeaderInfo(
            leader.Member,
            leader.Incarnation,
            session?.Address,
            session?.Labels ?? System.Collections.ObjectModel.ReadOnlyDictionary<string, string>.Empty);
    }
}
