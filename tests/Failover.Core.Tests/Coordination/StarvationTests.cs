using Failover.Serialization;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A starved member keeps its leaderships, and is given nothing new while an equal candidate is responsive.</summary>
public sealed class StarvationTests
{
    private static readonly ThreadPoolReport Prompt = new(DelayMs: 0, AgeMs: 250);
    private static readonly ThreadPoolReport Starved = new(DelayMs: 1_250, AgeMs: 2_250);

    [Theory]
    [InlineData(999, "b")]
    [InlineData(1_000, "c")]
    public void A_candidate_whose_probe_has_waited_half_a_lease_loses_a_tie(int delayMs, string promoted)
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, b: new ThreadPoolReport(delayMs, 2_000));

        coordinator.Crash("a");

        Assert.Equal(Id(promoted), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_starved_leader_stays_and_a_starved_candidate_is_promoted_if_no_other_is_responsive()
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, a: Starved, b: Starved, c: Starved).Until(5_000);
        Assert.Equal(Id("a"), coordinator.Log.Election.Leader);

        coordinator.Crash("a");

        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_handover_promotes_its_named_target_even_if_that_is_starved()
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, b: Starved);

        coordinator.Receive("c", new SessionMessage.CommandRequest(new OperatorCommand.HandOverLeadership("e", "b", By("k"))));
        coordinator.CommitAll();
        coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.HandedOver, null, 0));
        coordinator.CommitAll();

        Assert.Equal(Id("b"), coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_new_request_proposes_the_responsive_candidate_even_if_it_leads_more()
    {
        var log = LedByA(Approved())
            .Apply(new Command.Register(Id("c"), [new Registration("other", 0, PromotionPolicy.Automatic)]))
            .Apply(new Command.Promote("other", 0, Id("c")));
        var coordinator = CoordinatorHarness.Settled(log);
        coordinator.ThreadPools["b"] = Starved;
        coordinator.RenewAll();

        coordinator.Crash("a");

        Assert.Equal(Id("c"), coordinator.Log.Election.Request!.Candidate);
    }

    [Fact]
    public void An_open_request_keeps_its_candidate_and_its_approval()
    {
        var coordinator = RequestScenes.Crashed(Approved(2));
        coordinator.Execute(RequestScenes.Approve("ann"));
        var request = coordinator.Log.Election.Request!;
        Assert.Equal((Id("b"), 1), (request.Candidate, ApprovalRules.ApprovalsOf(request, "b")));

        coordinator.ThreadPools["b"] = Starved;
        coordinator.Until(3_000);

        Assert.Same(request, coordinator.Log.Election.Request);
    }

    [Fact]
    public void Starvation_alone_does_not_invoke_a_custom_policy_again()
    {
        var coordinator = RequestScenes.Crashed(new PromotionPolicy { Name = "custom" });
        var evaluation = coordinator.Take<CoordinatorOutput.EvaluatePolicy>()!;
        coordinator.Coordinator.PolicyEvaluated(evaluation.Id, PromotionVerdict.RequireApproval("b is the best"), coordinator.Now);
        coordinator.CommitAll();
        Assert.NotNull(coordinator.Log.Election.Request);

        coordinator.ThreadPools["b"] = Starved;
        coordinator.Until(3_000);

        Assert.Null(coordinator.Take<CoordinatorOutput.EvaluatePolicy>());
    }

    [Fact]
    public void An_explanation_reaches_the_member_with_the_names_of_the_starved_members()
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, a: Prompt, b: Starved);
        var member = MemberHarness.Leased();

        coordinator.Receive("a", new SessionMessage.Query("q", "e", coordinator.Log.State.Index));
        member.Receive(CoreCodec.DecodeMessage(CoreCodec.Encode(Assert.Single(coordinator.SentTo<SessionMessage.Explained>("a")))));

        Assert.Equal(["b"], Assert.Single(member.Outputs().OfType<SessionOutput.Explained>()).Explanation!.StarvedMembers!);
    }

    [Fact]
    public void A_starved_coordinator_needs_a_successor_only_while_a_session_has_no_channel()
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, a: Prompt, b: Prompt);
        Assert.False(NeedsSuccessor(coordinator, Starved));

        coordinator.Coordinator.Disconnected(CoordinatorHarness.ChannelOf("a"), coordinator.Now);
        Assert.True(NeedsSuccessor(coordinator, Starved));
        Assert.False(NeedsSuccessor(coordinator, Starved with { DelayMs = 1_249 }));

        coordinator.SendHello("a");
        Assert.False(NeedsSuccessor(coordinator, Starved));
    }

    [Theory]
    [InlineData(199, 1_250, true)]
    [InlineData(200, 1_250, false)]
    [InlineData(0, 1_251, false)]
    public void A_voter_counts_as_an_elector_only_with_a_prompt_probe_since_the_starvation_began(int delayMs, int ageMs, bool counts)
    {
        var coordinator = Disconnected(b: new ThreadPoolReport(delayMs, ageMs));

        Assert.Equal(counts, NeedsSuccessor(coordinator, Starved));
    }

    [Fact]
    public void A_voter_of_an_earlier_release_is_no_elector() => Assert.False(NeedsSuccessor(Disconnected(b: null), Starved));

    [Fact]
    public void A_voter_that_has_crashed_is_no_elector() => Assert.False(NeedsSuccessor(Disconnected(b: Prompt), Starved, crashed: "a"));

    [Fact]
    public void A_voter_that_has_stopped_renewing_is_no_elector()
    {
        var (coordinator, own) = (Disconnected(b: Prompt), new ThreadPoolReport(5_000, 6_000));

        Assert.True(NeedsSuccessor(coordinator.At(999), own));
        Assert.False(NeedsSuccessor(coordinator.At(1_000), own));
    }

    /// <summary>The leader a and the other voters have renewed with these reports.</summary>
    private static CoordinatorHarness Reporting(
        PromotionPolicy policy, ThreadPoolReport? a = null, ThreadPoolReport? b = null, ThreadPoolReport? c = null)
    {
        var coordinator = CoordinatorHarness.Settled(LedByA(policy));
        foreach (var (member, report) in new[] { ("a", a), ("b", b), ("c", c) })
        {
            if (report is not null)
            {
                coordinator.ThreadPools[member] = report;
            }
        }

        coordinator.RenewAll();
        return coordinator;
    }

    /// <summary>The voter a has reported a prompt probe, and then its session channel has closed.</summary>
    private static CoordinatorHarness Disconnected(ThreadPoolReport? b)
    {
        var coordinator = Reporting(PromotionPolicy.Automatic, Prompt, b);
        coordinator.Coordinator.Disconnected(CoordinatorHarness.ChannelOf("a"), coordinator.Now);
        return coordinator;
    }

    private static bool NeedsSuccessor(CoordinatorHarness coordinator, ThreadPoolReport own, string? crashed = null) =>
        coordinator.Coordinator.NeedsSuccessor(own, voter => voter != crashed, coordinator.Now);
}
