using Failover.Testing;

namespace Failover.Tests.Leaderships.Elections;

/// <summary>An application's test with <see cref="FakeElection"/> must see the snapshots that a real cluster yields.</summary>
public sealed class WatchContractTests
{
    private const string Election = "orders";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_fake_and_a_real_cluster_yield_the_same_terms_and_vacancies()
    {
        await using var cluster = new TestCluster(1, failover => failover.AddElection(Election), TolerantTimings.Apply);
        await cluster.StartAsync();
        await cluster.WaitForLeaderAsync(Election);
        await cluster.JoinAsync("app");
        await cluster.WaitForCandidatesAsync(Election);
        var real = cluster["app"].Election(Election);
        await Eventually.TrueAsync(() => real.Current.Term == 1);
        var fake = new FakeElection(Election, "app");
        fake.ElectOther("n1");

        // The stream ends with the cluster. Disposing of it during a read would throw, and hide the timeout of a missing snapshot.
        var realChanges = real.WatchAsync(Token).GetAsyncEnumerator(Token);
        await using var fakeChanges = fake.WatchAsync(Token).GetAsyncEnumerator(Token);
        await CompareAsync();

        await TakeOverAsync();
        await fake.HandOverAsync("n1", Token);
        await real.HandOverAsync("n1", Token);
        await CompareAsync();

        await TakeOverAsync();
        fake.Lapse();
        fake.Revoke(VacancyCause.LeaseExpired);
        cluster.Network.Partition("app", "n1");
        await CompareAsync();
        Assert.Equal(VacancyCause.LeaseExpired, realChanges.Current.Cause);

        fake.ElectOther("n1");
        await cluster.WaitForLeaderAsync(Election, afterTerm: real.Current.Term);
        cluster.Network.Heal();
        await CompareAsync();

        async Task TakeOverAsync()
        {
            fake.Grant();
            await cluster["n1"].Election(Election).HandOverAsync("app", Token);
            await real.WaitForLeadershipAsync(Token).SoonAsync();
            await CompareAsync();
        }

        async Task CompareAsync()
        {
            do
            {
                Assert.Equal(await NextAsync(fakeChanges), await NextAsync(realChanges));
            }
            while (fakeChanges.Current != fake.Current);
        }
    }

    [LongFact]
    public async Task Without_a_majority_only_the_leader_of_a_key_sees_a_vacancy()
    {
        await using var cluster = new TestCluster(3, failover => failover.AddElectionGroup("tenant"), TolerantTimings.Apply);
        await cluster.StartAsync();
        foreach (var member in cluster.Running)
        {
            await member.Groups.JoinAsync("tenant", "acme", cancellationToken: Token);
        }

        var leader = (await cluster.WaitForKeyAsync("tenant", "acme")).Election("tenant", "acme");
        var elections = cluster.Running.Select(member => member.Election("tenant", "acme")).ToArray();
        await Eventually.TrueAsync(() => elections.All(election => !election.Current.IsVacant));
        var standbys = elections.Where(election => !election.Current.IsSelf).ToArray();
        var before = leader.Current;

        cluster.Network.BlackHole("n1");
        cluster.Network.BlackHole("n2");

        await Eventually.TrueAsync(() => leader.Current.IsVacant);
        Assert.Equal((before.Term, before.Key, false), (leader.Current.Term, leader.Current.Key, leader.Current.IsSelf));
        Assert.All(standbys, standby => Assert.Equal(before.Leader!.Member, standby.Current.Leader?.Member));
        cluster.Network.Heal();
    }

    private static async Task<Observation> NextAsync(IAsyncEnumerator<ElectionSnapshot> changes)
    {
        Assert.True(await changes.MoveNextAsync().SoonAsync());
        return new Observation(changes.Current.Term, changes.Current.IsVacant, changes.Current.IsSelf);
    }

    private sealed record Observation(long Term, bool IsVacant, bool IsSelf);
}
