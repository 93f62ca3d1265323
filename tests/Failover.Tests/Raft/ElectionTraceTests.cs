using System.Globalization;
using Failover.Raft;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace Failover.Tests.Raft;

/// <summary>The log shows every step of a coordinator election, and the cause of each coordinator change.</summary>
public sealed class ElectionTraceTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_election_after_a_crash_is_logged_from_its_detection_to_the_first_heartbeat()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var (second, third) = (cluster.Member("m2"), cluster.Member("m3"));
        var term = second.Log.RaftTerm + 1;
        await cluster.StopAsync("m1");

        // While its link is still open, a stopped voter is logged as not responding instead of unreachable.
        await Eventually.TrueAsync(() => second.Log.Node.Members.Any(member => member is { Name: "m1", Link.IsOpen: false }));

        third.Log.ReplaceCoordinator("m1", raftTerm: null, rank: 1);
        second.Log.ReplaceCoordinator("m1", raftTerm: null, rank: 0);
        await cluster.CoordinatorAsync();
        var won = second.Log.RaftTerm;

        FakeLogRecord[] steps =
        [
            await LoggedAsync(second, 4009, "Coordinator=m1", $"RaftTerm={term - 1}", "Trigger=Crashed", "Rank=0", "DelayMs=0"),
            await LoggedAsync(second, 4060, "Coordinator=m1", $"RaftTerm={term}", "Trigger=Crashed", "Attempt=1"),
            await LoggedAsync(second, 4061, "Round=Vote", $"RaftTerm={term}", "Quorum=2", "Voters=3"),
            await LoggedAsync(third, 4062, "Round=Vote", $"RaftTerm={term}", "Candidate=m2", "Result=Granted", $"VoterTerm={term}"),
            await LoggedAsync(second, 4063, "Round=Vote", $"RaftTerm={term}", "Voter=m3", "Result=Granted"),
            await LoggedAsync(second, 4064, "Round=Vote", $"RaftTerm={term}", "Outcome=Won", "Votes=2", "GrantedBy=m2, m3"),
            await LoggedAsync(second, 4065, $"RaftTerm={won}", "Trigger=Crashed"),
            await LoggedAsync(second, 4066, $"RaftTerm={won}", "Follower=m3"),
            await LoggedAsync(third, 4067, $"RaftTerm={won}", "Coordinator=m2"),
        ];
        Assert.All(steps, step => Assert.NotNull(step.GetStructuredStateValue("At")));
        Assert.Equal([4065], steps.Where(step => step.Level > LogLevel.Debug).Select(step => step.Id.Id));
        await LoggedAsync(second, 4063, "Voter=m1", "Result=Unreachable");
        await LoggedAsync(third, 4071, $"RaftTerm={term}");
        Assert.InRange(Number(await LoggedAsync(third, 4009, "Rank=1"), "DelayMs"), 300_000, 400_000);
    }

    [Fact]
    public async Task A_campaign_against_a_live_coordinator_is_logged_with_the_reason_for_each_denial()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var (first, second) = (cluster.Member("m1"), cluster.Member("m2"));
        cluster.Network.Loses = (from, to, frame) => from == "m1" && to == "m2" && ManualCluster.RequestIn(frame) is not null;

        await Eventually.TrueAsync(() =>
        {
            // A heartbeat that was still in flight cancels the turn.
            second.Log.Node.Campaign();
            return second.Logger.Of(4064).Any();
        });

        await LoggedAsync(second, 4060, "Coordinator=m1", "Trigger=Timeout", "Attempt=1");
        await LoggedAsync(cluster.Member("m3"), 4062, "Round=PreVote", "Candidate=m2", "Result=CoordinatorAlive");
        await LoggedAsync(second, 4063, "Round=PreVote", "Voter=m3", "Result=CoordinatorAlive");
        await LoggedAsync(second, 4064, "Round=PreVote", "Outcome=Denied", "Votes=1", "GrantedBy=m2");
        cluster.Network.Loses = (_, _, _) => false;
        first.Log.Node.SendHeartbeats();
        await LoggedAsync(second, 4070, "Coordinator=m1");
    }

    [Fact]
    public async Task A_denied_vote_states_which_Raft_rule_denies_it()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var voter = cluster.Member("m3");
        var term = voter.Log.RaftTerm;
        await cluster.StopAsync("m1");
        voter.Log.ReplaceCoordinator("m1", term, rank: 1);

        Assert.Equal(VoteResult.LogBehind, await RequestAsync("m2", term + 1, lastIndex: 1));
        Assert.Equal(VoteResult.Granted, await RequestAsync("m2", term + 1, lastIndex: 9));
        Assert.Equal(VoteResult.AlreadyVoted, await RequestAsync("m1", term + 1, lastIndex: 9));
        Assert.Equal(VoteResult.StaleTerm, await RequestAsync("m1", term, lastIndex: 9));

        async Task<VoteResult> RequestAsync(string candidate, long raftTerm, long lastIndex) =>
            (await voter.Log.Node.HandleAsync(candidate, new RaftRequest.Vote(raftTerm, lastIndex, term, IsPreVote: false))).VoteResult;
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(99)]
    public void A_denial_from_another_release_has_no_reason(long reason) =>
        Assert.Equal(VoteResult.Denied, new RaftResponse(1, RaftVerdict.No, reason).VoteResult);

    [Fact]
    public async Task A_resignation_and_a_discarded_victory_are_logged_with_their_reasons()
    {
        await using var cluster = await ManualCluster.StartAsync(2);
        var (first, second) = (cluster.Member("m1"), cluster.Member("m2"));
        var (term, votes) = (second.Log.RaftTerm, 0);
        await first.Log.ResignAsync(Token);
        cluster.Network.Sending = (from, _, frame) =>
        {
            if (from == "m1" && ManualCluster.ResponseIn(frame) is { Verdict: RaftVerdict.Yes } vote && vote.RaftTerm > term && ++votes == 1)
            {
                // The entry changes the log that the vote was granted for.
                SentEntry[] late = [new(term, EntryEnvelope.Seal(term, "late"u8))];
                second.Log.Node.HandleAsync("m1", new RaftRequest.Append(term, 2, term, 2, late)).GetAwaiter().GetResult();
            }
        };

        second.Log.ReplaceCoordinator("m1", term, rank: 0);
        await cluster.CoordinatorAsync();
        await cluster.StopAsync("m2");

        Assert.Equal(LogLevel.Debug, (await LoggedAsync(first, 4068, $"RaftTerm={term}", "Reason=Requested")).Level);
        await LoggedAsync(second, 4009, "Trigger=Resigned");
        await LoggedAsync(second, 4069, $"RaftTerm={term + 1}", "Reason=LateMessage");
        await LoggedAsync(second, 4068, "Reason=Closed");
    }

    [Fact]
    public async Task A_member_without_a_majority_logs_the_cause_once_and_its_retries_at_Debug()
    {
        await using var cluster = new RaftTestCluster(2) { LowerElectionTimeout = TimeSpan.FromMilliseconds(150) };
        await cluster.StartAllAsync();
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();

        cluster.Network.Silence("m1");

        // The first election can also have taken three attempts, so those records alone do not show that the majority was lost.
        await LoggedAsync(coordinator, 4060, "Trigger=OwnResignation");
        foreach (var member in cluster.Running)
        {
            await LoggedAsync(member, 4064, "Outcome=NoMajority");
            await LoggedAsync(member, 4060, "Attempt=3");
        }

        var records = cluster.Running.SelectMany(member => member.Logger.Collector.GetSnapshot()).ToList();
        Assert.All(records.Where(record => record.Id.Id == 4060), retry => Assert.Equal(LogLevel.Debug, retry.Level));
        Assert.True(
            records.Any(record => Has(record, 4068, "Reason=NoMajority") && Number(record, "SilenceMs") >= 500),
            string.Join('\n', records.Where(record => record.Id.Id == 4068)));
        Assert.Contains(records, record => Has(record, 4060, "Trigger=OwnResignation", "Attempt=1"));
    }

    [Fact]
    public async Task A_blocked_log_provider_delays_no_election()
    {
        await using var cluster = await ManualCluster.StartAsync(2);
        using var resume = new ManualResetEventSlim();
        var second = cluster.Member("m2");
        var term = second.Log.RaftTerm;
        second.Logger.When("Raft term", () => resume.Wait(Token));
        await cluster.Member("m1").Log.ResignAsync(Token);

        second.Log.ReplaceCoordinator("m1", term, rank: 0);

        Assert.Equal("m2", (await cluster.CoordinatorAsync()).Name);
        resume.Set();
        await LoggedAsync(second, 4065);
    }

    private static async Task<FakeLogRecord> LoggedAsync(RaftTestMember member, int eventId, params string[] properties)
    {
        FakeLogRecord? found = null;
        await Eventually.TrueAsync(
            () => (found = member.Logger.Collector.GetSnapshot().FirstOrDefault(record => Has(record, eventId, properties))) is not null,
            () => $"{member.Name} logged no event {eventId} with {string.Join(", ", properties)}:\n"
                + string.Join('\n', member.Logger.Collector.GetSnapshot()));
        return found!;
    }

    private static bool Has(FakeLogRecord record, int eventId, params string[] properties) =>
        record.Id.Id == eventId && !properties.Except(record.StructuredState!.Select(each => $"{each.Key}={each.Value}")).Any();

    private static long Number(FakeLogRecord record, string property) =>
        long.Parse(record.GetStructuredStateValue(property)!, CultureInfo.InvariantCulture);
}
