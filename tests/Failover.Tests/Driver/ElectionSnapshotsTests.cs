using Failover.Driver;
using Failover.Elections;

namespace Failover.Tests.Driver;

public sealed class ElectionSnapshotsTests
{
    private static readonly ClusterState Recovered = ClusterState.Initial with { LowestTerm = 2_000 };

    [Fact]
    public void A_recovered_state_that_is_behind_the_watchers_shows_as_one_vacancy_in_their_term()
    {
        var vacancy = ElectionSnapshots.WithoutRollback(Led(5), Led(1_000), Recovered)!;

        Assert.Equal((1_000, true, false), (vacancy.Term, vacancy.IsVacant, vacancy.IsSelf));
        Assert.Null(ElectionSnapshots.WithoutRollback(Led(5) with { Leader = null }, vacancy, Recovered));
        Assert.Null(ElectionSnapshots.WithoutRollback(Led(1_000), vacancy, Recovered));
        Assert.Equal(2_000, ElectionSnapshots.WithoutRollback(Led(2_000), vacancy, Recovered)?.Term);
    }

    [Fact]
    public void Terms_start_over_in_a_reinitialized_cluster() =>
        Assert.Equal(1, ElectionSnapshots.WithoutRollback(Led(1), Led(1_000), ClusterState.Initial)?.Term);

    private static ElectionSnapshot Led(long term) =>
        new() { Election = "desk", Term = term, Leader = new LeaderInfo("a", 1, null, new Dictionary<string, string>()), IsSelf = true };
}
