using static Failover.Core.Tests.Support.GroupScene;

namespace Failover.Core.Tests.Sessions;

/// <summary>A promotion that is applied after its member has left the key must not leave a leadership that nothing ends.</summary>
public sealed class LateKeyPromotionTests
{
    private static readonly OperatorNote Ann = new("ann", "obsolete", "removal");
    private static readonly Registration Key = new(Acme, 0, PromotionPolicy.Automatic);

    [Fact]
    public void A_removal_waits_for_a_promotion_whose_proposal_timed_out()
    {
        var scene = new GroupScene();
        scene.Join("b", Acme);
        scene.Crash("b");
        scene.Cluster.ProposalsTimeOut = true;
        scene.Join("a", Acme);
        scene.Leave("a", Acme);
        scene.Cluster[CoreCluster.Voter].Submit(new OperatorCommand.RemoveElection(Acme, Ann));
        scene.Cluster.Run(0.5);

        scene.Cluster.Commit();

        Assert.Equal("a", scene.Election.Leader?.Member);
        scene.Cluster.ProposalsTimeOut = false;
        scene.Cluster.Run(1);
        Assert.Contains(Ann.Key, scene.State.Results.Keys);
        Assert.True(scene.Cluster["a"].IsSettled(Acme));
    }

    [Fact]
    public void A_removal_proceeds_after_a_timeout_although_nothing_else_is_proposed()
    {
        var scene = new GroupScene();
        scene.Join("b", Acme);
        scene.Crash("b");
        scene.Cluster.ProposalsTimeOut = true;
        scene.Join("a", "tenant~other");
        scene.Cluster.Commit();
        scene.Cluster.ProposalsTimeOut = false;

        scene.Cluster.Execute(new OperatorCommand.RemoveElection(Acme, Ann));

        Assert.False(scene.State.Elections.ContainsKey(Acme));
    }

    [Fact]
    public void A_leadership_ends_if_a_coordinator_of_an_earlier_release_removes_its_key()
    {
        var member = Join();
        member.Apply(new Command.Promote(Acme, 0, member.Session.Id));
        Assert.True(member.Session.ActsIn(Acme, 1, member.Now));

        member.Apply(new Command.LeaveElections(member.Session.Id, [Acme]), new Command.Remove(Acme, Ann));

        Assert.False(member.Session.ActsIn(Acme, 1, member.Now));
        Assert.Single(member.Outputs().OfType<SessionOutput.LeadershipEnded>());
    }

    [Fact]
    public void A_release_request_that_arrives_between_a_leave_and_a_join_is_kept()
    {
        var member = Join();
        member.Session.Leave([Acme]);
        member.Receive(new SessionMessage.Release(Acme, 1, VacancyCause.Unhealthy, "no disk"));
        member.Session.Join([Key]);

        member.Apply(new Command.Promote(Acme, 0, member.Session.Id));

        Assert.Equal("no disk", Assert.Single(member.Outputs().OfType<SessionOutput.RequestRelease>()).Reason);
    }

    private static MemberHarness Join()
    {
        var member = MemberHarness.Leased();
        member.Session.Join([Key]);
        member.Apply(new Command.RaiseFormat(DataFormat.WithGroups), new Command.Register(member.Session.Id, [Key]));
        return member;
    }
}
