using Failover.Serialization;
using Failover.Shared;
using static Failover.Core.Tests.Support.GroupScene;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>The leader has crashed, its request proposes b and needs two approvals, and the candidates change.</summary>
public sealed class PartialApprovalTests
{
    private readonly GroupScene _scene = new() { Policy = Approved(2) };

    public PartialApprovalTests()
    {
        _scene.Join("a", Acme);
        _scene.Cluster.Run(1);
        _scene.Join("b", Acme);
        _scene.Crash("a");
    }

    private PromotionRequest Request => _scene.Election.Request!;

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void A_replacement_that_does_not_outrank_the_proposed_candidate_keeps_the_approval(int priority)
    {
        Approve("ann");
        var revision = Request.Revision;

        // Its name sorts first, so it wins the tie-break.
        Add("a2", priority);

        Assert.Equal((revision, "1 of 2 approvals, by ann"), (Request.Revision, ApprovalText.Progress(Request)));
        Approve("bob");
        Assert.Equal(Id("b"), _scene.Election.Leader);
    }

    [Fact]
    public void A_replacement_revises_a_request_that_has_no_approval()
    {
        var revision = Request.Revision;

        Add("a2");

        Assert.Equal((revision + 1, "a2"), (Request.Revision, Request.Candidate?.Member));
        Assert.Null(Request.Evidence.VoidedApprovals);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 7)]
    public void A_replacement_with_a_higher_priority_or_position_voids_the_approval(int priority, long position)
    {
        Approve("ann");

        Add("c", priority);
        _scene.Cluster["c"].SetPosition(Acme, position);
        _scene.Cluster.Run(2);

        Assert.Empty(Request.Approvals);
        Assert.Equal(
            $"ann's approval was voided, because the proposed candidate changed from b#1 to {_scene.State.SessionOf("c")!.Id}. ann can approve again.",
            Assert.Single(ApprovalText.DescribeVoided([Request])));
    }

    [Fact]
    public void The_loss_of_a_standby_that_nobody_approved_keeps_the_approval()
    {
        Add("c");
        Approve("ann");

        _scene.Crash("c");

        Approve("bob");
        Assert.Equal(Id("b"), _scene.Election.Leader);
    }

    [Fact]
    public void The_loss_of_an_approved_standby_voids_the_approval()
    {
        Add("c");
        Approve("ann", "c");

        _scene.Crash("c");

        Assert.Empty(Request.Approvals);
        Assert.Equal(
            [new LapsedApproval("ann", "an approved candidate stopped, restarted or became ineligible")], ApprovalText.VoidedOf(Request));
    }

    [Fact]
    public void The_loss_of_a_candidate_that_joined_after_the_approval_does_not()
    {
        Approve("ann");
        Add("c");

        _scene.Crash("c");

        Assert.Single(Request.Approvals);
    }

    [Fact]
    public void A_change_of_the_required_approvals_voids_the_approval()
    {
        Approve("ann");

        _scene.Cluster.Log.Apply(new Command.ChangePolicy(Acme, Approved(3), Operator("root", "policy")));
        _scene.Cluster.ReelectCoordinator();
        _scene.Cluster.Run(4);

        Assert.Equal([new LapsedApproval("ann", "the policy was changed to 3 approvals")], ApprovalText.VoidedOf(Request));
    }

    [Fact]
    public void A_voided_approval_is_reported_through_later_revisions_until_its_operator_approves_again()
    {
        Approve("ann");
        Add("c", priority: 1);
        var voided = Assert.Single(ApprovalText.VoidedOf(Request));

        Add("d", priority: 2);
        Assert.Equal("d", Request.Candidate?.Member);
        Assert.Equal([voided], ApprovalText.VoidedOf(Request));

        Approve("ann");
        Assert.Empty(ApprovalText.VoidedOf(Request));
    }

    [Fact]
    public void Voided_approvals_do_not_change_the_hash_that_earlier_releases_compute()
    {
        Approve("ann");
        Add("c", priority: 1);

        Assert.NotNull(Request.Evidence.VoidedApprovals);
        Assert.Equal(EvidenceDigest.Of(Request.Evidence with { VoidedApprovals = null }), Request.EvidenceDigest);
    }

    private void Add(string member, int priority = 0)
    {
        _scene.Start(member);
        _scene.Cluster[member].Join([new Registration(Acme, priority, _scene.Policy)]);
        _scene.Cluster.Run(3);
    }

    private void Approve(string actor, string? candidate = null)
    {
        var by = Operator(actor, $"{actor}-{Request.Revision}");
        _scene.Cluster.Execute(new OperatorCommand.Approve(Acme, Request.Number, Request.Revision, candidate, false, by));
        _scene.Cluster.Run(0.5);
    }
}
