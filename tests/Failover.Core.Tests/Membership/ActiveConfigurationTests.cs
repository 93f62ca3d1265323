using Failover.Membership;

namespace Failover.Core.Tests.Membership;

/// <summary>Rules 1 to 3 of docs/design/membership.md.</summary>
public sealed class ActiveConfigurationTests
{
    [Fact]
    public void A_stored_voter_set_makes_a_joining_member_a_voter()
    {
        var voters = Set(3, "a", "b");
        var stored = ActiveConfiguration.AtStart("a", voters, startsAsNonVoter: true);

        Assert.Equal((true, 3L), (stored.HasVote, stored.Generation));
        Assert.False(ActiveConfiguration.AtStart("a", stored: null, startsAsNonVoter: true).HasVote);
    }

    [Fact]
    public void Any_later_voter_set_ends_the_log_of_a_voter_once()
    {
        var active = ActiveConfiguration.AtStart("a", Set(2, "a"), startsAsNonVoter: false);
        Assert.False(active.TryEnd(With(Set(2, "a"))));
        Assert.True(active.AppliesEntries && active.MayCoordinate);

        Assert.True(active.TryEnd(With(Set(3, "b"))));

        Assert.False(active.TryEnd(With(Set(4, "a"))));
        Assert.False(active.AppliesEntries || active.MayCoordinate);
        Assert.False(active.Next(Set(3, "b")).HasVote);
    }

    [Fact]
    public void Only_a_voter_set_that_adds_it_ends_the_log_of_a_non_voting_member()
    {
        var active = ActiveConfiguration.AtStart("a", stored: null, startsAsNonVoter: true);

        Assert.False(active.TryEnd(With(Set(2, "b"))));
        Assert.True(active.TryEnd(With(Set(3, "a", "b"))));
    }

    [Fact]
    public void A_later_voter_set_does_not_remove_a_member_a_second_time()
    {
        var voter = ActiveConfiguration.AtStart("a", Set(3, "a", "b", "c"), startsAsNonVoter: false);
        var removed = voter.Next(Set(4, "b", "c"));

        Assert.True(voter.EndsAt(Set(5, "c")));
        Assert.False(removed.EndsAt(Set(5, "c")));
        Assert.True(removed.EndsAt(Set(5, "a", "c")));
    }

    [Theory]
    [InlineData(false, VoterList.First)]
    [InlineData(true, 5)]
    public void Generations_start_over_in_another_history_only_for_a_non_voting_member(bool hasVote, long expected)
    {
        var active = new ActiveConfiguration("a", hasVote, generation: 5);

        active.OnHistorySwitched();

        Assert.Equal((expected, !hasVote), (active.Generation, active.IsOtherHistory));
    }

    private static ClusterState With(VoterList voters) => ClusterState.Initial with { Voters = voters };

    private static VoterList Set(long generation, params string[] names) =>
        new(generation, [.. names.Select(name => new Voter(name, $"{name}:1"))], new OperatorNote("ann", "a test", $"to {generation}"));
}
