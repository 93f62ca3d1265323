using System.Collections.Concurrent;
using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Promises;

/// <summary>The tested application: which member runs which workload, and what its replicas record. Thread-safe.</summary>
internal sealed class Application(int seed, Uri webhook, KeyStore keys, ProblemLog problems)
{
    /// <summary>This member runs only the workloads that need one approval, so that one operator can drain it.</summary>
    public const string Spare = "n5";

    public static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(200);

    public static readonly TimeSpan NobodyLeadsFor = TimeSpan.FromSeconds(1);

    public static readonly string[] InitialVoters = ["n1", "n2", "n3"];

    /// <summary>The initial voters, non-voting members, and both. Three consecutive seeds put every workload on each of them.</summary>
    private static readonly string[][] Placements = [InitialVoters, ["n4", "w1", "w2"], ["n2", "n3", "w1", "w2"]];

    /// <summary>The partition set that the spare member registers with another count while it is misconfigured.</summary>
    public static Workload MisconfiguredSet { get; } = Workload.Of("set-0")!;

    /// <summary>Takes effect when the spare member starts.</summary>
    public bool IsSpareMisconfigured
    {
        get;
        set
        {
            field = value;
            Problems.Set("registration-rejected", MisconfiguredSet.Name, Spare, value);
        }
    }

    /// <summary>How long a leader service takes to stop.</summary>
    public TimeSpan StopDelay { get; private set; }

    public KeyStore Keys => keys;

    public ProblemLog Problems => problems;

    public SourceFaults Sources { get; } = new(keys, problems);

    /// <summary>The member whose workloads each replacement replica runs, by the replacement's name.</summary>
    public ConcurrentDictionary<string, string> Replaced { get; } = new();

    /// <summary>Every process, including those that have ended.</summary>
    public ConcurrentQueue<Replica> Replicas { get; } = new();

    public ConcurrentQueue<ServiceRun> Runs { get; } = new();

    /// <summary>The member of each running leader service.</summary>
    public ConcurrentDictionary<Leadership, string> Running { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>The running replicas that have a session.</summary>
    public IEnumerable<Replica> Connected => Replicas.Where(replica => replica.Member.IsRunning && replica.Operations.Outage is null);

    /// <summary>The status of the connected member that has applied the most entries, or null.</summary>
    public ClusterStatus? Status => Connected.Select(replica => replica.Operations.Status).MaxBy(status => status.Index);

    public IReadOnlyList<string> HostsOf(Workload workload)
    {
        var hosts = Placements[((uint)seed + (uint)workload.Kind + (uint)workload.Approvals) % Placements.Length];
        return workload.Approvals == 1 ? [.. hosts, Spare] : hosts;
    }

    public IEnumerable<Workload> WorkloadsOf(string member) =>
        Workload.All.Where(workload => HostsOf(workload).Contains(Replaced.GetValueOrDefault(member, member)));

    /// <summary>Whether the workload's key source fails on a running member.</summary>
    public bool HasFailingSource(Workload workload) =>
        Replicas.Any(replica => replica.Member.IsRunning && Sources.IsFailing(replica.Member.Name, workload));

    /// <summary>Makes services take longer to stop than <see cref="NobodyLeadsFor"/>.</summary>
    public void SlowDownStops() => StopDelay = 1.2 * NobodyLeadsFor;

    /// <summary>Ends the faults of the services, the key sources and the keys.</summary>
    public void Repair()
    {
        StopDelay = TimeSpan.Zero;
        Sources.Heal();
        Keys.Repair();
    }

    public IReadOnlyList<string> DeclaredBy(Workload workload) => workload.Kind switch
    {
        WorkloadKind.Election => [workload.Name],
        WorkloadKind.PartitionSet => [.. Enumerable.Range(0, Workload.Partitions).Select(index => $"{workload.Name}.{index}")],
        _ => [.. Keys.KeysOf(workload).Select(workload.ElectionOf)],
    };

    /// <summary>Returns the member whose leader service runs, by election.</summary>
    /// <exception cref="InvalidOperationException">An election has two leaders.</exception>
    public Dictionary<string, string> FindServed()
    {
        Dictionary<string, string> served = [];

        // Without the snapshot, a handover during the loop would look like two leaders.
        foreach (var (leadership, member) in Running.ToArray())
        {
            if (leadership.IsHeld && !served.TryAdd(leadership.Election, member))
            {
                throw new InvalidOperationException($"Both {served[leadership.Election]} and {member} lead '{leadership.Election}'.");
            }
        }

        return served;
    }

    public void Register(MemberInstance member, IFailoverBuilder failover)
    {
        failover.Services.AddSingleton(this).AddHostedService<Replica>().Configure<FailoverOptions>(options =>
        {
            options.Alerts.Webhook = webhook.ToString();
            options.Alerts.NobodyLeadsFor = NobodyLeadsFor;
        });
        foreach (var workload in WorkloadsOf(member.Name))
        {
            Register(workload, failover);
        }

        if (member.Name == Spare && IsSpareMisconfigured)
        {
            failover.AddPartitionedLeaderService<RecordedService>(MisconfiguredSet.Name, Workload.Partitions + 1);
        }
    }

    private static void Register(Workload workload, IFailoverBuilder failover)
    {
        var name = workload.Name;
        _ = workload.Kind switch
        {
            WorkloadKind.Election => failover.AddElection(name, Configure).AddLeaderService<RecordedService>(name),
            WorkloadKind.PartitionSet => failover.AddPartitionedLeaderService<RecordedService>(name, Workload.Partitions, Configure),
            _ => failover.AddElectionGroup(name, Configure).AddLeaderService<RecordedService>(name),
        };
        if (workload.Kind == WorkloadKind.SourcedGroup)
        {
            _ = workload.Approvals switch
            {
                0 => failover.UseKeys<StoreKeySource.Automatic>(name, ReadInterval, ConfigureSource),
                1 => failover.UseKeys<StoreKeySource.OneApproval>(name, ReadInterval, ConfigureSource),
                _ => failover.UseKeys<StoreKeySource.TwoApprovals>(name, ReadInterval, ConfigureSource),
            };
        }

        static void ConfigureSource(KeySourceOptions source) => source.Timeout = TimeSpan.FromSeconds(2);

        void Configure(ElectionOptions election)
        {
            election.BalanceDelay = TimeSpan.FromMilliseconds(300);
            election.Promotion.Policy = workload.Approvals == 0 ? "automatic" : "operator-approved";
            election.Promotion.Approvals = Math.Max(1, workload.Approvals);
        }
    }
}
