using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>
/// Checks Raft's safety properties (Raft paper, figure 3) against the true logs of all voters, without using the product's code. Most
/// violations would need several more faults to become visible to the other checks.
/// </summary>
internal sealed class RaftInvariants(RaftGroup group)
{
    private readonly HashSet<long> _leaderTerms = [];
    private readonly Dictionary<(int Follower, long Term), TimeSpan> _acceptedAt = [];

    /// <summary>The last entry that any leader has committed, and that leader's log.</summary>
    private (long Index, long Term, RaftStore? Log) _committed;

    public void OnAcceptsLeader(RaftNode follower, long term) => _acceptedAt[(follower.Self, term)] = follower.Now;

    /// <summary>Safety rule 2: a majority must have accepted the leader after the confirmation was requested.</summary>
    public void OnConfirmed(RaftNode leader, TimeSpan requestedAt)
    {
        var accepted = 1 + group.Nodes.Count(node => _acceptedAt.TryGetValue((node.Self, leader.Term), out var at) && at >= requestedAt);
        if (2 * accepted <= group.Voters.Length)
        {
            throw Violation($"{leader.Name} is confirmed in Raft term {leader.Term} by {accepted} of {group.Voters.Length} voters");
        }
    }

    public void OnElected(RaftNode leader)
    {
        if (!_leaderTerms.Add(leader.Term))
        {
            throw Violation($"{leader.Name} is the second leader of Raft term {leader.Term}");
        }

        // Votes may arrive after a later leader has committed more.
        if (leader.Term > _committed.Term && !leader.Log.Contains(_committed.Index, _committed.Term))
        {
            throw Violation($"{leader.Name} leads in Raft term {leader.Term} without the committed entry {_committed.Index}");
        }
    }

    public void OnLeaderCommits(RaftNode leader, long index)
    {
        var term = leader.Log.TermAt(index);
        if (term != leader.Term)
        {
            throw Violation($"{leader.Name} commits entry {index} of Raft term {term} by counting copies in Raft term {leader.Term}");
        }

        var copies = group.Nodes.Count(node => node.Log.Contains(index, term));
        if (2 * copies <= group.Voters.Length)
        {
            throw Violation($"{leader.Name} commits entry {index}, which {copies} of {group.Voters.Length} voters have");
        }

        _committed = index > _committed.Index ? (index, term, leader.Log) : _committed;
    }

    public void OnCommits(RaftNode node, long index)
    {
        if (index > _committed.Index || !_committed.Log!.Contains(index, node.Log.TermAt(index)))
        {
            throw Violation($"{node.Name} commits an entry {index} that no leader has committed");
        }
    }

    public void OnTruncates(RaftNode node, long index)
    {
        if (index <= _committed.Index && _committed.Log!.Contains(index, node.Log.TermAt(index)))
        {
            throw Violation($"{node.Name} drops the committed entry {index}");
        }
    }

    private static InvariantViolation Violation(string message) => new("Raft safety", message);
}
