namespace Failover.Promotion;

/// <summary>Distributes leaderships as evenly as possible among the permitted members, with the fewest moves. Pure.</summary>
/// <remarks>
/// This is a minimum-cost flow from elections to members. Each additional leadership of a member costs more than the previous one, and a
/// move costs less than that difference. Each step moves one leadership along the cheapest path between two members, either directly or
/// through members that each pass one on. The distribution is optimal when no path lowers the cost.
/// </remarks>
internal sealed class LeadershipSpread
{
    private const int Impossible = int.MaxValue / 4;

    /// <summary>The cost of moving an election away from its leader, between two other members, or back to its leader.</summary>
    private static readonly int[] Costs = [1, 0, -1];

    private readonly string[] _members;
    private readonly IReadOnlyList<LeadershipPlacement> _placements;

    /// <summary>The member to which each election is assigned. <c>_home</c> holds its original leader, or -1 if it must move.</summary>
    private readonly int[] _at;
    private readonly int[] _home;
    private readonly int[][] _holders;
    private readonly int[] _loads;

    /// <summary>
    /// The elections that can move between two members, indexed by source, target and cost. Stale items are removed lazily.
    /// </summary>
    private readonly Stack<int>[,,] _movable;

    private LeadershipSpread(IReadOnlyList<LeadershipPlacement> placements, IReadOnlyDictionary<string, int>? otherLoads)
    {
        _placements = placements;
        _members = [.. placements.SelectMany(item => item.Holders.Append(item.Leader)).Distinct().Order(StringComparer.Ordinal)];
        var slots = _members.Index().ToDictionary(pair => pair.Item, pair => pair.Index, StringComparer.Ordinal);
        _loads = [.. _members.Select(member => otherLoads?.GetValueOrDefault(member) ?? 0)];
        _movable = new Stack<int>[_members.Length, _members.Length, Costs.Length];
        _holders = [.. placements.Select(placement => placement.Holders.Select(member => slots[member]).Order().ToArray())];
        _home = [.. placements.Select(item => item.Holders.Count == 0 || item.Holders.Contains(item.Leader) ? slots[item.Leader] : -1)];
        _at = new int[placements.Count];
        foreach (var index in Enumerable.Range(0, placements.Count).OrderBy(index => _home[index] < 0))
        {
            Assign(index, _home[index] >= 0 ? _home[index] : _holders[index].MinBy(slot => _loads[slot]));
        }
    }

    /// <summary>Returns the moves that produce the most even distribution, in election order. Empty if it is already optimal.</summary>
    /// <remarks>
    /// The plan is partial if it needs more than <paramref name="maxSteps"/> improvements. <paramref name="otherLoads"/> counts each
    /// member's leaderships that are not among the placements.
    /// </remarks>
    public static IReadOnlyList<LeadershipMove> Plan(
        IReadOnlyList<LeadershipPlacement> placements, int maxSteps = int.MaxValue, IReadOnlyDictionary<string, int>? otherLoads = null)
    {
        var spread = new LeadershipSpread(placements, otherLoads);
        while (maxSteps-- > 0 && spread.TryImprove())
        {
        }

        return
        [
            .. placements.Select((item, index) => new LeadershipMove(item.Election, item.Leader, spread._members[spread._at[index]]))
                .Where(move => move.From != move.To),
        ];
    }

    private void Assign(int election, int slot)
    {
        _at[election] = slot;
        _loads[slot]++;
        foreach (var next in _holders[election])
        {
            if (next != slot)
            {
                var cost = CostIndexOf(election, slot, next);
                (_movable[slot, next, cost] ??= new Stack<int>()).Push(election);
            }
        }
    }

    /// <summary>Returns the position in <see cref="Costs"/> of a move between two members.</summary>
    private int CostIndexOf(int election, int from, int to)
    {
        const int AwayFromLeader = 0, BetweenOthers = 1, BackToLeader = 2;
        if (_home[election] == from)
        {
            return AwayFromLeader;
        }

        return _home[election] == to ? BackToLeader : BetweenOthers;
    }

    private bool TryImprove()
    {
        var (lengths, next) = FindPaths();
        var (from, to, best) = (0, 0, 0L);
        for (var source = 0; source < _members.Length; source++)
        {
            for (var target = 0; target < _members.Length; target++)
            {
                if (source != target && lengths[source, target] < Impossible)
                {
                    // A path costs at most the number of members, so this weight makes a more even load outweigh any path.
                    var worth = (_loads[target] - _loads[source] + 1L) * (_members.Length + 1L) + lengths[source, target];
                    if (worth < best)
                    {
                        (from, to, best) = (source, target, worth);
                    }
                }
            }
        }

        for (var slot = from; slot != to;)
        {
            var following = next[slot, to];
            var election = Find(slot, following)!.Value.Stack.Pop();
            _loads[slot]--;
            Assign(election, following);
            slot = following;
        }

        return best < 0;
    }

    /// <summary>Computes the cheapest path between every pair of members, and its first step (Floyd-Warshall).</summary>
    private (int[,] Lengths, int[,] Next) FindPaths()
    {
        var count = _members.Length;
        var (lengths, next) = (new int[count, count], new int[count, count]);
        for (var from = 0; from < count; from++)
        {
            for (var to = 0; to < count; to++)
            {
                lengths[from, to] = from == to ? 0 : Find(from, to)?.Cost ?? Impossible;
                next[from, to] = to;
            }
        }

        for (var by = 0; by < count; by++)
        {
            for (var from = 0; from < count; from++)
            {
                for (var to = 0; lengths[from, by] < Impossible && to < count; to++)
                {
                    if (lengths[by, to] < Impossible && lengths[from, by] + lengths[by, to] < lengths[from, to])
                    {
                        lengths[from, to] = lengths[from, by] + lengths[by, to];
                        next[from, to] = next[from, by];
                    }
                }
            }
        }

        return (lengths, next);
    }

    /// <summary>Finds the cheapest election to move from one member to another, or null.</summary>
    private (Stack<int> Stack, int Cost)? Find(int from, int to)
    {
        for (var cost = Costs.Length - 1; cost >= 0; cost--)
        {
            var stack = _movable[from, to, cost];
            while (stack is { Count: > 0 } && _at[stack.Peek()] != from)
            {
                stack.Pop();
            }

            if (stack is { Count: > 0 })
            {
                return (stack, Costs[cost]);
            }
        }

        return null;
    }
}
