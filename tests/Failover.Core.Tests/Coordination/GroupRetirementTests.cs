using static Failover.Core.Tests.Support.GroupScene;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>Which elections of a group disappear without a candidate's leave, and which stay despite one.</summary>
public sealed class GroupRetirementTests
{
    private const string Removal = $"remove-election {Acme} --reason TEXT";

    private readonly GroupScene _scene = new();

    private CoreCluster Cluster => _scene.Cluster;

    [Theory]
    [InlineData(0, false)]
    [InlineData(4, false)]
    [InlineData(4, true)]
    public void A_leave_survives_a_lost_session(int secondsBeforeLeave, bool needsApproval)
    {
        _scene.Policy = needsApproval ? Approved() : PromotionPolicy.Automatic;
        _scene.Join("a", Acme, "tenant~kept");
        Cluster.Disconnect("a");
        Cluster.Run(secondsBeforeLeave);
        _scene.Leave("a", Acme);
        Cluster.Run(4);
        Assert.Empty(_scene.Election.Candidates);

        Cluster.Reconnect("a");
        Cluster.Run(1);

        Assert.Equal(["tenant~kept"], _scene.State.Elections.Keys);
        Assert.Single(Cluster.Promotions, promotion => promotion.Election == Acme);
    }

    [Fact]
    public void A_late_leave_does_not_affect_an_election_that_another_member_has_joined()
    {
        _scene.Join("a", Acme);
        _scene.Join("b", Acme);
        Cluster.Disconnect("a");
        _scene.Leave("a", Acme);
        Cluster.Run(4);
        Cluster.Reconnect("a");
        Cluster.Run(1);
        Assert.Equal(("b", 2), (_scene.Election.Leader?.Member, _scene.Election.Term));

        // The leave is over, so it does not count as the last one when b crashes later.
        _scene.Crash("b");
        Cluster.ReelectCoordinator();
        Cluster.Run(2);

        Assert.False(_scene.Election.IsAbandoned);
    }

    [Fact]
    public void An_orphan_is_retired_once_a_complete_list_has_lacked_it_for_the_delay()
    {
        _scene.Join("a", Acme, "tenant~kept");
        Cluster.Stop("a");
        _scene.Join("b", "tenant~kept");

        _scene.Read("b", seconds: 30);
        Assert.True(_scene.Election.IsVacant);
        _scene.Read("b", seconds: 1);

        Assert.Equal(["tenant~kept"], _scene.State.Elections.Keys);
    }

    [Fact]
    public void An_orphan_stays_while_no_read_succeeds()
    {
        _scene.Join("a", Acme);
        Cluster.Stop("a");
        _scene.Read("b", seconds: 1);

        Cluster.Run(40);

        Assert.True(_scene.Election.IsVacant);
    }

    [Fact]
    public void An_orphan_of_an_incomplete_list_stays_and_the_status_names_its_removal()
    {
        _scene.Join("a", Acme);
        Cluster.Stop("a");

        _scene.Read("b", seconds: 40, isComplete: false);

        Assert.EndsWith(
            "no running member has joined it; start a replica; use remove-election only if its key is no longer in use",
            _scene.Report.Why,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_that_a_running_member_has_joined_is_no_orphan()
    {
        _scene.Join("a", Acme);
        var index = _scene.State.Index;

        _scene.Read("b", seconds: 40);

        Assert.Equal(("a", index), (_scene.Election.Leader?.Member, _scene.State.Index));
    }

    [Fact]
    public void A_paused_orphan_stays_until_it_is_resumed()
    {
        _scene.Join("a", Acme);
        Cluster.Execute(new OperatorCommand.PauseElection(Acme, null, Operator("ann", "pause")));
        Cluster.Stop("a");

        _scene.Read("b", seconds: 35);
        var index = _scene.State.Index;
        _scene.Read("b", seconds: 5);
        Assert.Equal(($"resume {Acme}", index), (_scene.Report.NextStep, _scene.State.Index));
        Cluster.Execute(new OperatorCommand.ResumeElection(Acme, Operator("ann", "resume")));

        Assert.Empty(_scene.State.Elections);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Leaving_and_joining_overrides_no_rejection_and_keeps_the_policy(bool hasLeaderFailed)
    {
        OpenRequest(Approved(2), hasLeaderFailed);
        Cluster.Execute(Rejection());

        _scene.Leave("b", Acme);
        Assert.Equal(Removal, _scene.Report.NextStep);
        _scene.Policy = PromotionPolicy.Automatic;
        _scene.Join("b", Acme);
        Cluster.Run(2);

        Assert.Equal((null, Approved(2)), (_scene.Election.Leader, _scene.Election.Policy));
    }

    [Fact]
    public void A_request_after_a_failure_outlasts_a_leave_and_a_key_source_and_ends_with_an_approval()
    {
        OpenRequest(Approved(), hasLeaderFailed: true);

        _scene.Leave("b", Acme);
        _scene.Read("b", seconds: 35);
        Assert.Equal(Removal, _scene.Report.NextStep);
        _scene.Policy = PromotionPolicy.Automatic;
        _scene.Join("b", Acme);
        Cluster.Run(2);
        Assert.Equal($"approve {Acme}", _scene.Report.NextStep);

        var request = _scene.Election.Request!;
        Cluster.Execute(new OperatorCommand.Approve(Acme, request.Number, request.Revision, null, false, Operator("ann", "approve")));
        _scene.Leave("b", Acme);
        Assert.Empty(_scene.State.Elections);
    }

    [Fact]
    public void An_orphan_with_a_request_after_a_failure_stays_until_an_operator_removes_it()
    {
        OpenRequest(Approved(), hasLeaderFailed: true);
        _scene.Crash("b");
        _scene.Start("c");

        _scene.Read("c", seconds: 35);
        Assert.Equal(Removal, _scene.Report.NextStep);
        Cluster.Execute(new OperatorCommand.RemoveElection(Acme, Operator("ann", "remove")));

        Assert.Empty(_scene.State.Elections);
    }

    [Fact]
    public void A_request_without_a_candidate_is_neither_withdrawn_nor_rejected()
    {
        OpenRequest(Approved() with { RequestTimeoutMs = 10_000, OnRequestTimeout = RequestTimeoutAction.Withdraw }, hasLeaderFailed: true);
        _scene.Leave("b", Acme);
        Cluster.Run(15);

        Cluster[CoreCluster.Voter].Submit(Rejection());
        Cluster.Run(1);

        Assert.Equal(OperatorOutcome.Conflict, _scene.State.Results["reject"].Outcome);
        Assert.NotNull(_scene.Election.Request);
    }

    private OperatorCommand.Reject Rejection() =>
        new(Acme, _scene.Election.Request!.Number, _scene.Election.Request.Revision, Operator("ann", "reject"));

    /// <summary>Opens a request that proposes b, after the leader a has crashed or left.</summary>
    private void OpenRequest(PromotionPolicy policy, bool hasLeaderFailed)
    {
        _scene.Policy = policy;
        _scene.Join("a", Acme);
        _scene.Join("b", Acme);
        if (hasLeaderFailed)
        {
            _scene.Crash("a");
        }
        else
        {
            _scene.Leave("a", Acme);
        }

        Assert.Equal("b", _scene.Election.Request?.Candidate?.Member);
    }
}
