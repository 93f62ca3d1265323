using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>Something that happens to a team in an ordinary month. All times are virtual seconds.</summary>
/// <param name="Name">The first column of its rows in <c>month.txt</c>.</param>
/// <param name="IsIncident">Whether it must send one <c>service-failing</c> and one resolution, instead of none.</param>
/// <param name="Play">Causes the situation, and returns when its cause has ended.</param>
internal sealed record MonthSituation(string Name, bool IsIncident, Action<WorkCluster> Play)
{
    private const int Minute = 60;
    private const int Hour = 60 * Minute;

    private static readonly WorkloadKind[] Kinds = [WorkloadKind.Election, WorkloadKind.PartitionSet];
    private static readonly int[] ReplicaCounts = [1, 2, 3];
    private static readonly bool[] NamingSchemes = [false, true];

    /// <summary>An election and a partition set, on one, two and three replicas, with stable and with generated names.</summary>
    private static readonly WorkCase[] EveryCase =
    [
        .. from kind in Kinds
           from replicas in ReplicaCounts
           from isGenerated in NamingSchemes
           select new WorkCase(kind, replicas, SecondsToFailure: 0) { HasGeneratedNames = isGenerated },
    ];

    public static IReadOnlyList<MonthSituation> All { get; } =
    [
        new("outage of 3 s", IsIncident: false, cluster => Break(cluster, 3)),
        new("two outages an hour apart", IsIncident: false, cluster =>
        {
            Break(cluster, 3);
            cluster.Wait(Hour);
            Break(cluster, 3);
        }),
        new("exception an hour after an outage", IsIncident: false, cluster =>
        {
            Break(cluster, 3);
            cluster.Wait(Hour);
            cluster.Throw();
        }),
        new("outage an hour after an exception", IsIncident: false, cluster =>
        {
            cluster.Throw();
            cluster.Wait(Hour);
            Break(cluster, 3);
        }),
        new("rolling deployment", IsIncident: false, cluster => cluster.Deploy()),
        new("deployment after an exception", IsIncident: false, cluster =>
        {
            cluster.Throw();
            cluster.Wait(2 * Minute);
            cluster.Deploy();
        }),
        new("one crash", IsIncident: false, cluster => cluster.CrashLeader()),
        new("five unconfirmed crashes", IsIncident: false, cluster => Repeat(cluster, times: 5, Minute, _ => cluster.CrashLeader()))
        {
            Cases = [.. EveryCase.Select(one => one with { ConfirmsCrashes = false })],
        },
        new("exception once a day", IsIncident: false, cluster => Repeat(cluster, times: 30, 24 * Hour, _ => cluster.Throw())),
        new("three stray exceptions", IsIncident: false, cluster =>
        {
            cluster.Throw();
            cluster.Wait(50 * Minute);
            cluster.Throw();
            cluster.Wait(70 * Minute);
            cluster.Throw();
        })
        {
            Cases = [.. CasesOf(WorkloadKind.Election)],
        },
        new("60 partitions throw once an hour", IsIncident: false, ThrowHourly)
        {
            Cases = [.. CasesOf(WorkloadKind.PartitionSet).Select(one => one with { Partitions = 60 })],
        },
        new("StopHost loop on one replica", IsIncident: false, BreakLastReplica)
        {
            // A replica that returns under a new name cannot be avoided, and a sole replica has an ordinary crash loop.
            Cases =
            [
                .. CasesOf(WorkloadKind.PartitionSet)
                    .Where(one => one is { Replicas: > 1, HasGeneratedNames: false })
                    .Select(one => one with { Mode = FailureMode.StopHost }),
            ],
        },
        new("outage of ten minutes", IsIncident: true, cluster => Break(cluster, 10 * Minute)),
        new("bad release and its rollback", IsIncident: true, cluster =>
        {
            cluster.Deploy(isBroken: true);
            cluster.Wait(10 * Minute);
            cluster.Deploy();
        }),
        new("changed password, slow restarts", IsIncident: true, cluster =>
        {
            cluster.Broken.UnionWith(cluster.Replicas);
            cluster.Wait(2 * Minute);
            cluster.Deploy(secondsBetween: 90);
        }),
        new("crash loop", IsIncident: true, cluster => Break(cluster, 10 * Minute))
        {
            Cases = [.. EveryCase.Select(one => one with { Mode = FailureMode.Crash })],
        },
        new("unconfirmed crash loop", IsIncident: true, cluster => Break(cluster, 10 * Minute))
        {
            Cases = [.. EveryCase.Select(one => one with { Mode = FailureMode.Crash, ConfirmsCrashes = false })],
        },
        FailingJob(minutes: 1),
        FailingJob(minutes: 5),
        FailingJob(minutes: 60),
    ];

    public IReadOnlyList<WorkCase> Cases { get; init; } = EveryCase;

    private static IEnumerable<WorkCase> CasesOf(WorkloadKind kind) => EveryCase.Where(one => one.Kind == kind);

    /// <summary>The job is repaired after at least five failures.</summary>
    private static MonthSituation FailingJob(int minutes) =>
        new($"job fails after {minutes} min", IsIncident: true, cluster => Break(cluster, (5 * ((minutes * Minute) + 32)) + 10))
        {
            Cases = [.. CasesOf(WorkloadKind.Election).Select(one => one with { SecondsToFailure = minutes * Minute })],
        };

    private static void Break(WorkCluster cluster, int seconds)
    {
        cluster.Broken.UnionWith(cluster.Replicas);
        cluster.Wait(seconds);
        cluster.Broken.Clear();
    }

    private static void BreakLastReplica(WorkCluster cluster)
    {
        cluster.Broken.Add(cluster.Replicas[^1]);
        cluster.Wait(30 * Minute);
        cluster.Broken.Clear();
    }

    private static void ThrowHourly(WorkCluster cluster) => Repeat(cluster, times: 3 * 60, Minute, count => cluster.Throw(count % 60));

    private static void Repeat(WorkCluster cluster, int times, int interval, Action<int> action)
    {
        for (var count = 0; count < times; count++)
        {
            cluster.Wait(count == 0 ? 0 : interval);
            action(count);
        }
    }
}
