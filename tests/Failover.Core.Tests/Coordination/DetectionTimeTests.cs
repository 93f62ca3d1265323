using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.Serialization;
using static Failover.Core.Tests.Support.StateBuilder;

namespace Failover.Core.Tests.Coordination;

/// <summary>The coordinator reports how long it took to detect a failure, without changing any value that all releases compute.</summary>
public sealed class DetectionTimeTests
{
    private CoordinatorHarness _coordinator = CoordinatorHarness.Settled(ThreeCandidates().Lead("a"));

    private TermRecord Last => _coordinator.Log.Election.Last!;

    private ClusterEvent.Promoted Promotion => Assert.Single(_coordinator.Log.Events.OfType<ClusterEvent.Promoted>());

    [Fact]
    public void An_expired_lease_counts_from_the_last_renewal()
    {
        _coordinator.Until(500);
        RenewOthersUntil(2_750);

        Assert.Equal((VacancyCause.LeaseExpired, 0, 2_250), (Last.Cause, Last.VacantMs, Last.DetectionMs));
        Assert.Equal(TimeSpan.FromMilliseconds(2_250), Promotion.WithoutLeader);
        Assert.Equal(0, _coordinator.Log.State.Audit.Newest.VacantMs);
        Assert.Null(_coordinator.Log.Election.DetectionMs);
    }

    [Theory]
    [InlineData(250, 30)]
    [InlineData(1_500, 1_530)]
    public void A_crash_counts_from_the_closed_connection_unless_the_process_hung_before(int crashedAt, double expected)
    {
        RenewOthersUntil(crashedAt);
        _coordinator.LoseConnections("a");
        _coordinator.At(crashedAt + 30).CompleteProbe(refused: true);
        _coordinator.CommitAll();

        Assert.Equal((VacancyCause.CrashConfirmed, expected), (Last.Cause, Last.DetectionMs));
    }

    [Fact]
    public void A_replaced_session_counts_from_its_last_renewal()
    {
        RenewOthersUntil(1_750);
        _coordinator.SendHello("a", incarnation: 2, process: ProcessOf("a"));
        _coordinator.CompleteProbe(refused: false, ProcessOf("a"));
        _coordinator.CommitAll();

        Assert.Equal((VacancyCause.SessionReplaced, 1_750), (Last.Cause, Last.DetectionMs));
    }

    [Theory]
    [InlineData("a", 2_850.0)]
    [InlineData("b", null)]
    public void A_new_coordinator_knows_the_last_contact_only_of_its_predecessor(string predecessor, double? expected)
    {
        _coordinator = new CoordinatorHarness(ThreeCandidates().Lead("a"));
        _coordinator.Coordinator.Predecessor = (predecessor, _coordinator.Now - TimeSpan.FromMilliseconds(600));
        _coordinator.Become();
        _coordinator.SendHello("b");
        _coordinator.SendHello("c");
        RenewOthersUntil(2_250);

        Assert.Equal((VacancyCause.LeaseExpired, expected), (Last.Cause, Last.DetectionMs));
        Assert.Equal(expected, Promotion.WithoutLeader?.TotalMilliseconds);
    }

    [Fact]
    public void A_release_needs_no_detection()
    {
        _coordinator.Receive("a", new SessionMessage.Released("e", 1, VacancyCause.Resigned, null, 1_000));
        _coordinator.CommitAll();

        Assert.Null(Last.DetectionMs);
        Assert.Equal(TimeSpan.Zero, Promotion.WithoutLeader);
    }

    [Fact]
    public void A_release_that_ignores_the_time_computes_the_same_state_and_audit_hashes()
    {
        var log = ThreeCandidates().Lead("a");
        var (current, earlier) = (log.State, log.State);
        Apply(
            new Command.CloseSession(Id("a"), VacancyCause.LeaseExpired, "silent") { DetectionMs = 2_040 },
            new Command.Promote("e", 1, Id("b")));
        Apply(new Command.ChangePolicy("e", Approved(), By("policy")));
        Apply(new Command.CloseSession(Id("b"), VacancyCause.CrashConfirmed, "gone") { DetectionMs = 30 });
        var evidence = EvidenceOf("c") with { RecentPromotions = current.Elections["e"].History };
        Apply(new Command.OpenRequest("e", 2, 2, Id("c"), "it needs approval", evidence));

        Assert.NotNull(current.Audit.Newest.EvidenceDigest);
        Assert.Equal(earlier.Audit.Head, current.Audit.Head);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(CoreCodec.Encode(earlier)), JsonNode.Parse(Strip(CoreCodec.Encode(current)))));
        var restored = CoreCodec.DecodeState(CoreCodec.Encode(current)).Elections["e"];
        Assert.Equal((30, 2_040), (restored.DetectionMs, restored.Last!.DetectionMs));

        void Apply(params Command[] commands)
        {
            var entry = CoreCodec.Encode(new LogEntry("c", At, [.. commands]));
            current = StateMachine.Apply(current, current.Index + 1, 1, CoreCodec.DecodeEntry(entry)).State;
            earlier = StateMachine.Apply(earlier, earlier.Index + 1, 1, CoreCodec.DecodeEntry(Strip(entry))).State;
        }

        static byte[] Strip(byte[] json) =>
            Encoding.UTF8.GetBytes(Regex.Replace(Encoding.UTF8.GetString(json), ",\"detectionMs\":\\d+", ""));
    }

    private void RenewOthersUntil(int milliseconds)
    {
        for (var at = (int)(_coordinator.Now.TotalMilliseconds - 100_000) + 250; at <= milliseconds; at += 250)
        {
            _coordinator.At(at).Renew("b");
            _coordinator.Renew("c");
            _coordinator.Coordinator.Tick(_coordinator.Now);
            _coordinator.CommitAll();
        }
    }
}
