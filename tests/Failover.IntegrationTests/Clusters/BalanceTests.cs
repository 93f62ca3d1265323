using Failover.Testing;

namespace Failover.IntegrationTests.Clusters;

/// <summary>Leaderships are rebalanced after a member returns, on an in-process cluster.</summary>
public sealed class BalanceTests
{
    private static readonly string[] Elections = ["e1", "e2", "e3", "e4", "e5", "e6"];
    private const string Approved = "approved";
    private const int MaxAttempts = 100;

    private static readonly OperatorNote By = new("ann", "n is back", "balance", "cookie");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_returning_member_gets_its_share_again_and_operator_decisions_stay()
    {
        var crashes = new CrashWatch();
        await using var cluster = new TestCluster(
            3,
            failover =>
            {
                crashes.AddTo(failover);
                foreach (var election in Elections)
                {
                    failover.AddElection(election);
                }

                failover.AddElection(Approved, election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName);
            },
            TolerantTimings.Apply);
        await cluster.StartAsync();
        await WaitForAllAsync(cluster);
        var gone = cluster.Names.First(name => name != cluster["n1"].Coordinator && name != StatusOf(cluster["n1"], Approved).Leader!.Member);
        await crashes.CrashAsync(cluster, gone);
        await cluster.StartAsync(gone);
        await WaitForAllAsync(cluster);
        var operations = cluster[gone].Operations();
        await cluster.WaitUntilAsync(() => operations.Status.HasSession && Loads(operations).Values.Sum() == Elections.Length, () => "the member does not see all leaders");
        Assert.DoesNotContain(gone, Loads(operations).Keys);

        IReadOnlyList<BalanceMove> planned = [];
        await Eventually.TrueAsync("a dry run plans a move", async () =>
        {
            planned = (await operations.BalanceAsync(By, dryRun: true, cancellationToken: Cancelled)).Moves;
            return planned.Count > 0;
        });
        Assert.All(planned, move => Assert.Equal((gone, null), (move.To, move.Outcome)));
        Assert.DoesNotContain(gone, Loads(operations).Keys);

        // On a busy machine the coordinator may briefly miss a member and skip its share.
        List<BalanceMove> made = [];
        var tries = 0;
        while (!IsEven(operations))
        {
            Assert.True(tries < MaxAttempts, "The leaderships are not spread evenly.");
            var report = await operations.BalanceAsync(By with { Key = $"balance {++tries}" }, cancellationToken: Cancelled);
            Assert.Equal([Approved], Assert.Single(report.LeftOut, left => left.Elections.Contains(Approved)).Elections);
            made.AddRange(report.Moves.Where(move => move.Outcome == OperatorOutcome.Done));
            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, Cancelled);
        }

        Assert.Equal([gone, gone], made.Select(move => move.To));
        Assert.Contains(operations.ReadAudit(0, 1_000), record => record is { Verb: "hand-over-began", Actor: "ann", Reason: "balance: n is back" });
        Assert.Empty((await operations.BalanceAsync(By, cancellationToken: Cancelled)).Moves);
    }

    private static ElectionStatus StatusOf(TestMember member, string election) =>
        member.Operations().Status.Elections.Single(found => found.Name == election);

    private static Dictionary<string, int> Loads(IFailoverOperations operations) => operations.Status.Elections
        .Where(election => election.Name != Approved && election.Leader is not null)
        .CountBy(election => election.Leader!.Member)
        .ToDictionary();

    /// <summary>Leaderships that do not move also count.</summary>
    private static bool IsEven(IFailoverOperations operations)
    {
        var elections = operations.Status.Elections;
        var loads = elections.Select(election => election.Leader).OfType<LeaderInfo>().CountBy(leader => leader.Member).Select(load => load.Value).ToArray();
        return loads.Sum() == elections.Count && loads.Length == 3 && loads.Max() - loads.Min() <= 1;
    }

    private static async Task WaitForAllAsync(TestCluster cluster)
    {
        foreach (var election in Elections.Append(Approved))
        {
            await cluster.WaitForLeaderAsync(election);
            await cluster.WaitForCandidatesAsync(election);
        }
    }
}
