namespace Failover.Core.Tests.Elections;

/// <summary>How histories relate, and where the terms of a recovered one start.</summary>
public sealed class ClusterHistoryTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

    [Fact]
    public void The_highest_floor_wins_among_ancestors_descendants_and_siblings()
    {
        var child = ClusterHistory.Branch("root", 100, "a");
        string[] rising = ["root", child, ClusterHistory.Branch(child, 200, "b"), ClusterHistory.Branch("root", 300, "c")];

        for (var one = 0; one < rising.Length; one++)
        {
            for (var other = 0; other < rising.Length; other++)
            {
                Assert.Equal(one > other, Of(rising[one]).Supersedes(Of(rising[other])));
            }
        }
    }

    [Fact]
    public void Exactly_one_of_two_siblings_with_the_same_floor_wins()
    {
        var (one, other) = (Of(ClusterHistory.Branch("root", 100, "a")), Of(ClusterHistory.Branch("root", 100, "b")));

        Assert.NotEqual(one.Supersedes(other), other.Supersedes(one));
    }

    [Theory]
    [InlineData("another")]
    [InlineData(null)]
    public void A_history_with_another_or_an_unknown_ancestor_supersedes_nothing(string? parent)
    {
        var other = Of(ClusterHistory.Branch(parent, 100, "a"));

        Assert.False(other.IsRelatedTo(Of("root")));
        Assert.False(other.Supersedes(Of("root")));
    }

    [Theory]
    [InlineData(0, 0, 1_800_000_000_000_000)]
    [InlineData(1_800_000_000_000_000, 0, 1_800_000_001_000_000)]
    [InlineData(5, 2_000_000_000_000_000, 2_000_000_000_000_000)]
    public void The_floor_is_the_greatest_of_the_term_jump_the_time_and_the_minimum(long known, long minimum, long floor) =>
        Assert.Equal(floor, TermFloor.Choose(ClusterState.Initial with { LowestTerm = known }, Now, minimum));

    private static ClusterHistory Of(string origin) => ClusterHistory.Of(origin)!.Value;
}
