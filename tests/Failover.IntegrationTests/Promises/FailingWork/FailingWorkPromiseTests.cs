using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>Checks that work either runs or is reported; see docs/design/verification.md. All times are virtual seconds.</summary>
/// <remarks>Time is virtual because the outcomes depend on the proportions of the default durations.</remarks>
public sealed class FailingWorkPromiseTests(ITestOutputHelper output)
{
    private const int Minute = 60;
    private const int Quarantine = 30;
    private const int RetryDelay = 10 * Minute;
    private const int Retries = 3;

    private static readonly WorkloadKind[] Kinds = [WorkloadKind.Election, WorkloadKind.PartitionSet, WorkloadKind.SourcedGroup];
    private static readonly int[] ReplicaCounts = [2, 3, 5];
    private static readonly int[] TimesToFailure = [0, 15, 31, 100];

    private static readonly WorkCase[] MainCases =
    [
        new(WorkloadKind.Election, Replicas: 3, SecondsToFailure: 31),
        new(WorkloadKind.PartitionSet, Replicas: 3, SecondsToFailure: 0),
        new(WorkloadKind.PartitionSet, Replicas: 2, SecondsToFailure: 100),
        new(WorkloadKind.SourcedGroup, Replicas: 5, SecondsToFailure: 15),
    ];

    private static IEnumerable<WorkCase> AllCases =>
        from kind in Kinds
        from replicas in ReplicaCounts
        from seconds in TimesToFailure
        select new WorkCase(kind, replicas, seconds);

    [Fact]
    public void Work_ends_up_on_the_only_working_replica_and_stays_apart_from_retries() =>
        Assert.All(MainCases, one => CheckPlacement(one, broken: one.Replicas - 1));

    [Fact]
    public void Work_that_fails_everywhere_has_one_incident_until_it_runs_again() => Assert.All(MainCases, CheckIncident);

    [LongFact]
    public void Both_promises_hold_in_every_combination() => Assert.All(AllCases, one =>
    {
        CheckPlacement(one, broken: one.Replicas - 1);
        CheckPlacement(one, broken: 1);
        CheckIncident(one);
    });

    private static void CheckIncident(WorkCase workCase)
    {
        var cluster = new WorkCluster(workCase);
        cluster.Run(Minute);
        Assert.Empty(cluster.Notifications);

        var secondsPerTerm = workCase.SecondsToFailure + Quarantine + 2;
        cluster.Broken.UnionWith(cluster.Replicas);
        cluster.Run(3 * secondsPerTerm);
        var alert = Assert.Single(cluster.Notifications);
        Assert.Equal("service-failing", alert.Event);
        Assert.Contains(WorkCluster.Error, alert.Text, StringComparison.Ordinal);

        // The failures continue until their beginning has left the history.
        cluster.ReelectCoordinator();
        for (var end = cluster.Terms + ElectionState.HistoryLength; cluster.Terms <= end;)
        {
            var before = cluster.Terms;
            cluster.Run(secondsPerTerm);
            Assert.True(cluster.Terms > before, "An election is no longer retried.");
        }

        Assert.Single(cluster.Notifications);

        cluster.Broken.Clear();
        var deadline = cluster.Now + Quarantine + Math.Max(Minute, 2 * workCase.SecondsToFailure) + 10;
        while (cluster.Notifications.Count == 1 && cluster.Now < deadline)
        {
            cluster.Run(1);
        }

        Assert.Equal("service-resolved", cluster.Notifications[^1].Event);
        Assert.Equal(alert.Id, cluster.Notifications[^1].Ends![0]);
        Assert.All(cluster.Work.Values, work => Assert.InRange(work[^1], cluster.Now - 1, cluster.Now));
        cluster.Run(2 * Minute);
        Assert.Equal(2, cluster.Notifications.Count);
        string[] secondIncident = workCase.Kind == WorkloadKind.Election ? [] : ["service-failing", "service-resolved"];
        Assert.Equal(secondIncident, cluster.EventsAboutMostOfSet);
    }

    private void CheckPlacement(WorkCase workCase, int broken)
    {
        // The replicas that rank first by name are the broken ones.
        var cluster = new WorkCluster(workCase);
        cluster.Broken.UnionWith(cluster.Replicas.Take(broken));
        cluster.Run(RetryDelay / 2);
        cluster.ReelectCoordinator();
        cluster.Run((Retries * RetryDelay) - cluster.Now);

        var outages = cluster.Work.Keys.Select(cluster.FindOutages).ToArray();
        output.WriteLine($"{workCase}, {broken} broken: {string.Join(" | ", outages.Select(lengths => string.Join(' ', lengths)))}");
        var maxOutages = workCase.Kind == WorkloadKind.Election ? 1 : 1 + Retries;
        Assert.Contains(outages, lengths => lengths.Length > 0);
        Assert.All(outages, lengths => Assert.InRange(lengths.Length, 0, maxOutages));
        Assert.All(outages.SelectMany(lengths => lengths), length => Assert.InRange(length, 0, workCase.SecondsPerRound));

        // Repaired replicas get their shares back.
        cluster.Broken.Clear();
        cluster.Run(RetryDelay + Minute);
        Assert.Equal(Math.Min(workCase.Replicas, cluster.Work.Count), cluster.Shares.Length);
        Assert.InRange(cluster.Shares[0] - cluster.Shares[^1], 0, 1);
    }
}
