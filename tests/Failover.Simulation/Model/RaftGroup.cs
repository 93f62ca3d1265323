using Failover.Simulation.Engine;

namespace Failover.Simulation.Model;

/// <summary>The modelled Raft of a list of members: its nodes, and what they share.</summary>
internal sealed class RaftGroup
{
    private readonly SortedDictionary<int, RaftNode> _nodes = [];
    private long _end = long.MaxValue;

    /// <summary>The first group of a cluster, whose members are there from the beginning.</summary>
    public RaftGroup(int members)
    {
        Members = members;
        for (var place = 0; place < members; place++)
        {
            _nodes.Add(place, new RaftNode(this, place));
        }
    }

    private RaftGroup(int members, List<RaftEntry> committed)
    {
        Members = members;
        Committed = committed;
    }

    public required Agenda Agenda { get; init; }

    public required Prng Random { get; init; }

    public required Network Network { get; init; }

    public required Coverage Coverage { get; init; }

    public required Trace Trace { get; init; }

    /// <summary>Whether a leader without a quorum notices that, or goes on in its belief.</summary>
    public required bool LeaderNoticesLostQuorum { get; init; }

    /// <summary>Whether a member asks for pre-votes before its Raft term rises, as DotNext's do; without, one that was cut off deposes the leader.</summary>
    public required bool AsksFirst { get; init; }

    /// <summary>How many entries a message holds at most.</summary>
    public int MostEntries { get; init; } = int.MaxValue;

    /// <summary>A deliberate bug: an answer for a part of the log is taken for all that the leader has.</summary>
    public bool CountsPartsAsWhole { get; init; }

    /// <summary>Every entry that counted, in order: what a new node has before its first own entry.</summary>
    private List<RaftEntry> Committed { get; } = [];

    /// <summary>The members that take part so far.</summary>
    public IEnumerable<RaftNode> Nodes => _nodes.Values;

    /// <summary>How many members are on the list, whether they take part yet or not.</summary>
    public int Members { get; }

    public RaftNode this[int place] => _nodes[place];

    public IEnumerable<RaftNode> Others(int place) => Nodes.Where(node => node.Self != place);

    /// <summary>The group of a later list; with entries of its own where it begins another history.</summary>
    public static RaftGroup After(RaftGroup earlier, int members, List<RaftEntry>? own = null) => new(members, own ?? earlier.Committed)
    {
        Agenda = earlier.Agenda,
        Random = earlier.Random,
        Network = earlier.Network,
        Coverage = earlier.Coverage,
        Trace = earlier.Trace,
        LeaderNoticesLostQuorum = earlier.LeaderNoticesLostQuorum,
        AsksFirst = earlier.AsksFirst,
        MostEntries = earlier.MostEntries,
        CountsPartsAsWhole = earlier.CountsPartsAsWhole,
    };

    /// <summary>A member applies an entry.</summary>
    public void Note(long index, RaftEntry entry)
    {
        if (Committed.Count < index && index <= _end)
        {
            Committed.Add(entry);
        }
    }

    /// <summary>With that entry a later list begins.</summary>
    public void EndsWith(long index) => _end = Math.Min(_end, index);

    /// <summary>A member takes part from now on: it has the state with which the list begins, and has voted for nobody.</summary>
    public RaftNode Join(int place, long index, byte[] state, long term)
    {
        var node = new RaftNode(this, place);
        node.Begin(Committed.GetRange(0, (int)index), state, term);
        _nodes[place] = node;
        return node;
    }

    public static string NameOf(int place) => ((char)('a' + place)).ToString();
}
