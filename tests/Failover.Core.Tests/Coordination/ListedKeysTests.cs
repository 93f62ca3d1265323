using static Failover.Core.Tests.Support.GroupScene;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

public sealed class ListedKeysTests
{
    private readonly GroupScene _scene = new() { Policy = Approved() };

    [Fact]
    public void Listed_keys_that_need_approval_start_spread_over_members_that_start_together()
    {
        _scene.Start("c");
        foreach (var member in new[] { "a", "b", "c" })
        {
            _scene.JoinList(member, Tenants(300));
        }

        Assert.Empty(_scene.Cluster.Promotions);
        _scene.Cluster.Run(2);

        Assert.Equal([100, 100, 100], _scene.Cluster.Shares("tenant"));
    }

    [Fact]
    public void A_single_join_does_not_wait_even_in_a_group_with_a_key_list()
    {
        _scene.JoinList("a", Tenants(2));

        _scene.Join("a", Acme);

        Assert.Equal([(Acme, "a")], _scene.Cluster.Promotions);
    }

    [Fact]
    public void Listed_keys_with_the_automatic_policy_do_not_wait()
    {
        _scene.Policy = PromotionPolicy.Automatic;

        _scene.JoinList("a", Acme);

        Assert.Equal([(Acme, "a")], _scene.Cluster.Promotions);
    }

    [Fact]
    public void Listed_keys_do_not_wait_once_the_candidates_are_the_voters()
    {
        _scene.JoinList(CoreCluster.Voter, Acme);

        Assert.Equal([(Acme, CoreCluster.Voter)], _scene.Cluster.Promotions);
    }

    [Fact]
    public void An_abandoned_election_stays_for_a_member_that_is_still_registering()
    {
        _scene.Policy = PromotionPolicy.Automatic;
        _scene.Join("a", Acme);
        _scene.Cluster.Start("c", settings => settings with { MaxCandidaciesInFlight = 1 });

        // The first joins stay in flight for a while, because their elections have no eligible candidate.
        _scene.Cluster["c"].SetFitness("it is warming up", TimeSpan.Zero);
        _scene.Cluster["c"].Join(Tenants(3).Append(Acme).Select(name => new Registration(name, 0, PromotionPolicy.Automatic)));
        _scene.Cluster.Run(0.1);
        _scene.Leave("a", Acme);
        Assert.True(_scene.Election.IsAbandoned);
        _scene.Cluster.Run(4);

        Assert.Equal(["c"], _scene.Election.Candidates.Keys);
        Assert.DoesNotContain(_scene.State.Audit.Records, record => record.Verb == "election-removed");
    }
}
