using Failover.Serialization;
using static Failover.Core.Tests.Support.RequestScenes;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>What an operator learns about the old leader.</summary>
public sealed class RequestEvidenceTests
{
    [Fact]
    public void A_request_opens_with_the_probe_results_for_the_old_leader()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved(2)));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: true);
        coordinator.CommitAll();
        Assert.Null(coordinator.Log.Election.Request);
        Assert.Equal("a", Assert.Single(coordinator.SentTo<SessionMessage.Probe>("b")).Member);
        Assert.Single(coordinator.SentTo<SessionMessage.Probe>("c"));

        coordinator.ReportProbes("a", Reachability.Refuses);
        var request = coordinator.Log.Request;
        Assert.Equal((Id("b"), 1, 2, "every change of leader needs approval"), (request.Candidate, request.Revision, request.ApprovalsNeeded, request.Why));
        Assert.Equal((VacancyCause.CrashConfirmed, Id("a"), true, Reachability.Refuses), (request.Evidence.Cause, request.Evidence.OldLeader, request.Evidence.LeaseHasRunOut, request.Evidence.OldLeaderAddress));
        Assert.Equal([new Sighting("b", Reachability.Refuses, null), new Sighting("c", Reachability.Refuses, 0)], request.Evidence.Sightings);
        Assert.Equal((2, 2, 3, 0), (request.Evidence.Connected, request.Evidence.Quorum, request.Evidence.Members, request.Evidence.QuorumMargin));
        Assert.Equal([("b", 1), ("c", 2), ("a", (int?)null)], request.Evidence.Candidates.Select(report => (report.Member, report.Rank)));
        Assert.Equal([1L], request.Evidence.RecentPromotions.Select(record => record.Term));
    }

    [Fact]
    public void A_new_process_at_the_address_of_the_old_leader_is_not_mistaken_for_it()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved()));
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: true);
        coordinator.CommitAll();
        foreach (var other in new[] { "b", "c" })
        {
            coordinator.Receive(other, new SessionMessage.ProbeResult("a", Reachability.Answers, null) { Process = ProcessOf("a", 2) });
        }

        coordinator.CommitAll();
        var evidence = coordinator.Log.Request.Evidence;
        Assert.True(evidence.IsOldLeaderReplaced);

        // A member of the first release does not know this field, and must compute the same audit trail.
        Assert.Equal(coordinator.Log.Request.EvidenceDigest, EvidenceDigest.Of(evidence with { IsOldLeaderReplaced = false }));
        coordinator.Clear();
        coordinator.Receive("b", new SessionMessage.Query("q", "e", 0));
        Assert.Contains("a#1 is gone; a new process responds at its address and will join.", coordinator.SentTo<SessionMessage.Explained>("b").Single().Explanation!.Details);
    }

    [Fact]
    public void A_new_process_is_reported_even_if_it_is_detected_late()
    {
        var (coordinator, at) = (Crashed(Approved()), 0);
        SeeUntilRevised(process: null);
        Assert.Equal((Reachability.Answers, false), (coordinator.Log.Request.Evidence.OldLeaderAddress, coordinator.Log.Request.Evidence.IsOldLeaderReplaced));

        SeeUntilRevised(ProcessOf("a", 2));
        Assert.Equal((Reachability.Answers, true), (coordinator.Log.Request.Evidence.OldLeaderAddress, coordinator.Log.Request.Evidence.IsOldLeaderReplaced));

        void SeeUntilRevised(Guid? process)
        {
            for (var (revision, until) = (coordinator.Log.Request.Revision, at + 1_500); coordinator.Log.Request.Revision == revision && at < until; at += 50)
            {
                coordinator.At(at).Coordinator.Tick(coordinator.Now);
                foreach (var other in new[] { "b", "c" })
                {
                    coordinator.Renew(other);
                    coordinator.Receive(other, new SessionMessage.ProbeResult("a", Reachability.Answers, null) { Process = process });
                }

                coordinator.CommitAll();
            }
        }
    }

    [Fact]
    public void A_request_does_not_wait_for_late_probes()
    {
        var coordinator = Crashed(Approved(), seen: false);
        coordinator.At(299).Coordinator.Tick(coordinator.Now);
        Assert.Empty(coordinator.Proposed());

        coordinator.At(300).Coordinator.Tick(coordinator.Now);
        coordinator.CommitAll();
        Assert.Equal((Reachability.Unknown, 0), (coordinator.Log.Request.Evidence.OldLeaderAddress, coordinator.Log.Request.Evidence.Sightings.Count));
    }

    [Fact]
    public void One_response_outweighs_unanswered_probes()
    {
        var coordinator = Crashed(Approved(), seen: false);
        coordinator.Receive("b", new SessionMessage.ProbeResult("a", Reachability.Silent, null));
        coordinator.Receive("c", new SessionMessage.ProbeResult("a", Reachability.Answers, 3));
        coordinator.CommitAll();

        Assert.Equal(Reachability.Answers, coordinator.Log.Request.Evidence.OldLeaderAddress);
    }

    [Fact]
    public void Probes_from_before_the_old_leader_was_reinstated_are_not_evidence()
    {
        var coordinator = Crashed(Approved());
        RestartOldLeader(coordinator);
        Assert.Equal(Id("a", 2), coordinator.Log.Election.Leader);

        coordinator.Until(5_000);
        coordinator.LoseConnections("a");
        coordinator.CompleteProbe(refused: false);
        SilenceUntilRequestOpens(coordinator, 5_250);

        Assert.Equal((VacancyCause.LeaseExpired, Reachability.Silent), (coordinator.Log.Request.Evidence.Cause, coordinator.Log.Request.Evidence.OldLeaderAddress));
    }

    [Fact]
    public void A_frozen_leader_with_an_open_connection_is_not_counted_as_connected()
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(Approved()));
        SilenceUntilRequestOpens(coordinator, 250);

        var evidence = coordinator.Log.Request.Evidence;
        Assert.Equal((VacancyCause.LeaseExpired, 2, 3, 0), (evidence.Cause, evidence.Connected, evidence.Members, evidence.QuorumMargin));
    }

    [Fact]
    public void The_address_of_the_old_leader_is_probed_again_and_a_change_is_material()
    {
        var coordinator = Crashed(Approved());
        coordinator.Clear();
        coordinator.Until(1_250);
        Assert.Single(coordinator.SentTo<SessionMessage.Probe>("b"));
        coordinator.ReportProbes("a", Reachability.Answers);
        coordinator.Until(2_000);

        Assert.Equal((2, Reachability.Answers), (coordinator.Log.Request.Revision, coordinator.Log.Request.Evidence.OldLeaderAddress));
    }

    [Fact]
    public void Silence_after_a_response_is_material_once_it_is_repeated()
    {
        var coordinator = Crashed(Approved());
        coordinator.Clear();
        coordinator.Until(1_250);
        coordinator.ReportProbes("a", Reachability.Answers);
        coordinator.Until(2_250);
        var responded = coordinator.Log.Request.Revision;

        foreach (var (at, seen) in new[] { (3_250, Reachability.Silent), (4_250, Reachability.Answers), (5_250, Reachability.Silent), (6_250, Reachability.Answers) })
        {
            coordinator.ReportProbes("a", seen);
            coordinator.Until(at);
            Assert.Equal((responded, Reachability.Answers), (coordinator.Log.Request.Revision, coordinator.Log.Request.Evidence.OldLeaderAddress));
        }

        coordinator.ReportProbes("a", Reachability.Silent);
        coordinator.Until(7_250);
        coordinator.ReportProbes("a", Reachability.Silent);
        coordinator.Until(8_250);
        Assert.Equal((responded + 1, Reachability.Silent), (coordinator.Log.Request.Revision, coordinator.Log.Request.Evidence.OldLeaderAddress));
    }

    /// <summary>Keeps a silent until a promotion request opens.</summary>
    private static void SilenceUntilRequestOpens(CoordinatorHarness coordinator, int from)
    {
        for (var at = from; coordinator.Log.Election.Request is null && at < from + 4_000; at += 250)
        {
            coordinator.At(at);
            coordinator.Renew("b");
            coordinator.Renew("c");
            coordinator.Coordinator.Tick(coordinator.Now);
            coordinator.CommitAll();
            coordinator.ReportProbes("a", Reachability.Silent);
        }
    }
}
