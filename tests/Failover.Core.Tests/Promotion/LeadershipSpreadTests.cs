using Failover.Promotion;

namespace Failover.Core.Tests.Promotion;

public sealed class LeadershipSpreadTests
{
    private static readonly string[] Members = ["a", "b", "c", "d", "e"];

    [Fact]
    public void A_member_that_returned_gets_its_share_from_each_other()
    {
        var moves = LeadershipSpread.Plan(
            [.. Enumerable.Range(0, 100).Select(n => new LeadershipPlacement($"e{n:00}", n < 50 ? "a" : "b", ["a", "b", "c"]))]);

        Assert.Equal(33, moves.Count);
        Assert.All(moves, move => Assert.Equal("c", move.To));
        Assert.InRange(moves.Count(move => move.From == "a"), 16, 17);
    }

    [Fact]
    public void An_even_distribution_is_unchanged() =>
        Assert.Empty(LeadershipSpread.Plan(
            [.. Enumerable.Range(0, 10).Select(n => new LeadershipPlacement($"e{n}", Members[n % 3], ["a", "b", "c"]))]));

    [Fact]
    public void An_empty_input_is_accepted() => Assert.Empty(LeadershipSpread.Plan([]));

    [Fact]
    public void A_leadership_moves_through_an_intermediate_member()
    {
        // c can lead only f, which b leads; b then takes over what a cannot give to c.
        LeadershipPlacement[] placements = [new("e1", "a", ["a", "b"]), new("e2", "a", ["a", "b"]), new("f", "b", ["b", "c"])];

        var moves = LeadershipSpread.Plan(placements);

        Assert.Equal([new LeadershipMove("e1", "a", "b"), new LeadershipMove("f", "b", "c")], moves.Select(
            move => move with { Election = move.Election == "e2" ? "e1" : move.Election }));
    }

    [Fact]
    public void A_leader_that_must_not_keep_it_is_replaced_even_if_the_spread_gets_worse() =>
        Assert.Equal([new LeadershipMove("e2", "b", "a")], LeadershipSpread.Plan([new("e1", "a", ["a"]), new("e2", "b", ["a"])]));

    /// <summary>If every member is eligible everywhere, the counts differ by at most one, and no member both gives and receives.</summary>
    [Fact]
    public void Equal_members_differ_by_at_most_one_without_needless_moves()
    {
        var random = new Random(1);
        for (var round = 0; round < 2_000; round++)
        {
            var members = Members[..random.Next(1, Members.Length + 1)];
            LeadershipPlacement[] placements = [.. Enumerable.Range(0, random.Next(1, 60)).Select(
                n => new LeadershipPlacement($"e{n}", members[Skewed(random, members.Length)], members))];

            var moves = LeadershipSpread.Plan(placements);

            var (before, after) = (LoadsOf(placements, [], members), LoadsOf(placements, moves, members));
            Assert.InRange(after.Max() - after.Min(), 0, 1);
            var (least, fuller) = Math.DivRem(placements.Length, members.Length);
            var needed = before.OrderDescending().Select((load, place) => Math.Max(0, load - least - (place < fuller ? 1 : 0))).Sum();
            Assert.Equal(needed, moves.Count);
        }
    }

    /// <summary>For any eligibility, no other assignment is more even, and none that is equally even needs fewer moves.</summary>
    [Fact]
    public void No_assignment_is_better()
    {
        var random = new Random(2);
        for (var round = 0; round < 2_000; round++)
        {
            var members = Members[..random.Next(2, 5)];
            LeadershipPlacement[] placements = [.. Enumerable.Range(0, random.Next(1, 7)).Select(n => Random(random, $"e{n}", members))];

            var moves = LeadershipSpread.Plan(placements);

            Assert.All(moves, move => Assert.Contains(move.To, placements.Single(item => item.Election == move.Election).Holders));
            Assert.Equal(Best(placements, members), (LoadsOf(placements, moves, members).Sum(load => load * load), moves.Count));
        }
    }

    [Fact]
    public void Ten_thousand_elections_are_planned_at_once()
    {
        var members = Members[..3];
        var moves = LeadershipSpread.Plan(
            [.. Enumerable.Range(0, 10_000).Select(n => new LeadershipPlacement($"e{n}", Members[n % 2], members))]);

        Assert.Equal(3_333, moves.Count);
    }

    private static int Skewed(Random random, int count) => Math.Min(random.Next(count), random.Next(count));

    private static LeadershipPlacement Random(Random random, string election, string[] members)
    {
        string[] holders = [.. members.Where(_ => random.Next(2) == 0)];
        return new LeadershipPlacement(election, members[Skewed(random, members.Length)], holders);
    }

    private static int[] LoadsOf(LeadershipPlacement[] placements, IReadOnlyList<LeadershipMove> moves, string[] members)
    {
        var now = placements.ToDictionary(placement => placement.Election, placement => placement.Leader);
        foreach (var move in moves)
        {
            Assert.Equal(now[move.Election], move.From);
            now[move.Election] = move.To;
        }

        return [.. members.Select(member => now.Values.Count(leader => leader == member))];
    }

    /// <summary>Tries every assignment.</summary>
    private static (int Squares, int Moves) Best(LeadershipPlacement[] placements, string[] members)
    {
        var best = (int.MaxValue, 0);
        Try(0, new int[members.Length], 0);
        return best;

        void Try(int index, int[] loads, int moves)
        {
            if (index == placements.Length)
            {
                var found = (loads.Sum(load => load * load), moves);
                best = found.CompareTo(best) < 0 ? found : best;
                return;
            }

            var placement = placements[index];
            foreach (var holder in placement.Holders.DefaultIfEmpty(placement.Leader))
            {
                loads[Array.IndexOf(members, holder)]++;
                Try(index + 1, loads, moves + (holder == placement.Leader ? 0 : 1));
                loads[Array.IndexOf(members, holder)]--;
            }
        }
    }
}
