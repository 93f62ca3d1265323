using Failover.Administration;
using Failover.Core.Tests.Support;
using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>
/// Runs the real coordinator, sessions and notification logic in virtual time, with the default quarantine and balance delay. A service
/// completes one unit of work per second, and none on a broken replica.
/// </summary>
internal sealed class WorkCluster
{
    public const string Error = "password authentication failed";

    private const string Name = "orders";
    private const int Count = 6;

    private static readonly int QuarantineMs = (int)new QuarantineOptions().AfterServiceFailure.TotalMilliseconds;
    private static readonly int BalanceDelayMs = (int)new ElectionOptions().BalanceDelay.TotalMilliseconds;

    private static readonly ClusterStatus CoordinatorStatus = new()
    {
        ClusterId = "shop",
        Member = CoreCluster.Voter,
        Coordinator = CoreCluster.Voter,
        HasSession = true,
        Index = 0,
        Members = [],
        Elections = [],
        AuditCount = 0,
        AuditHead = "",
    };

    private readonly CoreCluster _cluster = new();
    private readonly ServiceAlertWatch _watch = new();
    private readonly Dictionary<(string Election, long Term), int> _brokenSince = [];
    private readonly WorkCase _case;

    public WorkCluster(WorkCase workCase)
    {
        _case = workCase;
        Replicas = [.. Enumerable.Range(1, workCase.Replicas).Select(number => $"r{number}")];
        foreach (var replica in Replicas)
        {
            Start(replica);
        }

        _cluster.Run(5);
        Work = _cluster.Log.State.Elections.Keys.ToDictionary(election => election, _ => new List<int>());
        Assert.Equal(workCase.Kind == WorkloadKind.Election ? 1 : Count, Work.Count);
    }

    public string[] Replicas { get; }

    public HashSet<string> Broken { get; } = [];

    /// <summary>The seconds that the services have run.</summary>
    public int Now { get; private set; }

    /// <summary>The seconds in which each election's service completed work.</summary>
    public Dictionary<string, List<int>> Work { get; }

    public List<Alert> Notifications { get; } = [];

    /// <summary>The number of terms that every election has had.</summary>
    public long Terms => _cluster.Log.State.Elections.Values.Min(election => election.Term);

    public int[] Shares => _cluster.Shares(Name);

    public void ReelectCoordinator() => _cluster.ReelectCoordinator();

    public void Run(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            Now++;
            Array.ForEach(Replicas, RunServices);
            _cluster.Run(1);
            Notifications.AddRange(_watch.Evaluate(CoordinatorStatus, _cluster.Log.State, TimeSpan.FromSeconds(Now), _cluster.Log.Now));
        }
    }

    /// <summary>Returns the length of each period without work, in seconds.</summary>
    public int[] FindOutages(string election) =>
        [.. Work[election].Prepend(0).Zip(Work[election].Append(Now + 1), (last, next) => next - last - 1).Where(seconds => seconds > 0)];

    private void RunServices(string replica)
    {
        foreach (var (election, term) in _cluster.HeldBy(replica))
        {
            if (!Broken.Contains(replica))
            {
                Work[election].Add(Now);
                continue;
            }

            _brokenSince.TryAdd((election, term), Now);
            if (Now - _brokenSince[(election, term)] >= _case.SecondsToFailure)
            {
                _cluster[replica].Resign(election, term, VacancyCause.ServiceFailed, Error, QuarantineMs);
            }
        }
    }

    private void Start(string replica)
    {
        var single = new Registration(Name, 0, PromotionPolicy.Automatic);
        var balanced = single with { BalanceDelayMs = BalanceDelayMs };
        switch (_case.Kind)
        {
            case WorkloadKind.Election:
                _cluster.Start(replica, settings => settings with { Registrations = [single] });
                break;
            case WorkloadKind.PartitionSet:
                _cluster.Start(replica, settings => settings with { PartitionSets = [new PartitionRegistration(balanced, Count)] });
                break;
            default:
                _cluster.Start(replica, settings => settings);
                _cluster[replica].Join(Enumerable.Range(0, Count).Select(key => balanced with { Election = $"{Name}~{key}" }));
                break;
        }
    }
}
