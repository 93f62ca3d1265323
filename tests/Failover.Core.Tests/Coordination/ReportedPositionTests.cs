using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>A position belongs to the process that reported it. The voter a leads, b has reported 900, and c has reported 100.</summary>
public sealed class ReportedPositionTests
{
    private const int OldChannel = 9;

    private readonly CoordinatorHarness _coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("a"));

    public ReportedPositionTests()
    {
        // This frees the usual channel of b for its next process.
        _coordinator.SendHello("b", channel: OldChannel);
        _coordinator.Receive("b", new SessionMessage.Position("e", 900), OldChannel);
        _coordinator.Receive("c", new SessionMessage.Position("e", 100));
    }

    [Fact]
    public void A_restarted_voter_ranks_after_a_standby_that_has_data()
    {
        RestartB();
        Assert.Equal((0, 2), (ExplainB().Position, ExplainB().Rank));

        _coordinator.Crash("a");

        Assert.Equal(Id("c"), _coordinator.Log.Election.Leader);
    }

    [Fact]
    public void A_process_keeps_its_position_without_a_session_and_in_its_next_one()
    {
        _coordinator.Receive("b", new SessionMessage.Goodbye(), OldChannel);
        _coordinator.CommitAll();
        Assert.Equal((900, null), (ExplainB().Position, ExplainB().Session));

        OpenSecondSessionOfB(ProcessOf("b"), channel: OldChannel);

        Assert.Equal(900, ExplainB().Position);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replaced_process_neither_overwrites_nor_erases_the_position_of_its_successor(bool leaves)
    {
        RestartB();
        _coordinator.Receive("b", new SessionMessage.Position("e", 200));

        _coordinator.Receive("b", leaves ? new SessionMessage.Leave(["e"]) : new SessionMessage.Position("e", 901), OldChannel);

        Assert.Equal(200, ExplainB().Position);
    }

    private void RestartB()
    {
        OpenSecondSessionOfB(ProcessOf("b", 2), CoordinatorHarness.ChannelOf("b"));
        _coordinator.Receive("b", new SessionMessage.Registrations([new Registration("e", 0, PromotionPolicy.Automatic)]));
        _coordinator.Until(1_000);
    }

    private void OpenSecondSessionOfB(Guid process, int channel)
    {
        _coordinator.Clear();
        _coordinator.SendHello("b", incarnation: 2, process, channel);
        _coordinator.CompleteProbe(refused: false, process);
        _coordinator.CommitAll();
        Assert.True(_coordinator.Log.State.IsOpen(Id("b", 2)));
    }

    private CandidateReport ExplainB()
    {
        _coordinator.Receive("c", new SessionMessage.Query("q", "e", _coordinator.Log.State.Index));
        var explanation = _coordinator.SentTo<SessionMessage.Explained>("c").Last().Explanation!;
        return explanation.Candidates.Single(candidate => candidate.Member == "b");
    }
}
