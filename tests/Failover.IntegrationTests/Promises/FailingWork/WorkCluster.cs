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

    /// <summary>The time from the end of a process until its replacement joins.</summary>
    private const int RestartSeconds = 10;

    /// <summary>No timer of the coordinator is pending this long after a change.</summary>
    private const int SettleSeconds = 35;

    private static readonly int QuarantineMs = (int)new QuarantineOptions().AfterServiceFailure.TotalMilliseconds;
    private static readonly int BalanceDelayMs = (int)new ElectionOptions().BalanceDelay.TotalMilliseconds;

    private readonly CoreCluster _cluster;
    private readonly Dictionary<(string Election, long Term), int> _brokenSince = [];
    private readonly WorkCase _case;

    /// <summary>The member name of each running replica.</summary>
    private readonly Dictionary<string, string> _members = [];

    /// <summary>When each replica that is not running starts again.</summary>
    private readonly Dictionary<string, int> _startsAt = [];

    private readonly Queue<string> _stopping = [];
    private int _processes;
    private int _changedAt;

    public WorkCluster(WorkCase workCase)
    {
        _case = workCase;
        _cluster = new CoreCluster { ConfirmsCrashes = workCase.ConfirmsCrashes };
        Replicas = [.. Enumerable.Range(1, workCase.Replicas).Select(number => $"r{number}")];
        Array.ForEach(Replicas, Start);
        _cluster.Run(5);
        Work = _cluster.Log.State.Elections.Keys.ToDictionary(election => election, _ => new List<int>());
        Assert.Equal(workCase.Kind == WorkloadKind.Election ? 1 : workCase.Partitions, Work.Count);
    }

    /// <summary>The replicas. Their names outlast a restart, even if their member names do not.</summary>
    public string[] Replicas { get; }

    public HashSet<string> Broken { get; } = [];

    /// <summary>The seconds that the services have run.</summary>
    public int Now { get; private set; }

    /// <summary>The seconds in which each election's service completed work, except those that <see cref="Wait"/> skipped.</summary>
    public Dictionary<string, List<int>> Work { get; }

    /// <summary>The latest second in which an election completed no work.</summary>
    public int LastInterruptedAt { get; private set; }

    /// <summary>The latest second in which a replica led at least two elections more than another.</summary>
    public int LastUnbalancedAt { get; private set; }

    public WorkMonitor Monitor { get; } = new();

    /// <summary>The notifications about failing work, except <see cref="EventsAboutMostOfSet"/>.</summary>
    public List<Alert> Notifications =>
    [
        .. Monitor.Sent.Select(sent => sent.Alert)
            .Where(alert => alert.Event is Alert.ServiceFailing or Alert.ServiceResolved && !Notification.IsAboutMostOfSet(alert.Id)),
    ];

    public IEnumerable<string> EventsAboutMostOfSet =>
        Monitor.Sent.Where(sent => Notification.IsAboutMostOfSet(sent.Alert.Id)).Select(sent => sent.Alert.Event);

    /// <summary>The number of terms that every election has had.</summary>
    public long Terms => _cluster.Log.State.Elections.Values.Min(election => election.Term);

    /// <summary>The number of terms of all elections together.</summary>
    public int Promotions => _cluster.Promotions.Count;

    public int[] Shares => _cluster.Shares(Name);

    /// <summary>Whether the coordinator would only confirm renewals until the next failure.</summary>
    private bool IsSettled => Now > Math.Max(_changedAt, LastUnbalancedAt) + SettleSeconds && _startsAt.Count == 0;

    public void ReelectCoordinator() => _cluster.ReelectCoordinator();

    public void Run(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            Step(skipsRenewals: false);
        }
    }

    /// <summary>Like <see cref="Run"/>, but fast enough for days, because only the wall clock advances while nothing happens.</summary>
    public void Wait(int seconds)
    {
        for (var end = Now + seconds; Now < end;)
        {
            if (IsSettled && Broken.Count == 0 && Monitor.IsGreen)
            {
                _cluster.Log.Now += TimeSpan.FromSeconds(end - 1 - Now);
                Now = end - 1;
            }

            Step(skipsRenewals: true);
        }
    }

    /// <summary>Makes the service of the election with this index throw once.</summary>
    public void Throw(int index = 0)
    {
        var election = _cluster.Log.State.Elections[Work.Keys.ElementAt(index)];
        Resign(election.Leader!.Value.Member, election.Name, election.Term, QuarantineMs);
    }

    /// <summary>Crashes the leader of the first election, which is restarted.</summary>
    public void CrashLeader()
    {
        var leader = _cluster.Log.State.Elections[Work.Keys.First()].Leader!.Value.Member;
        Crash(_members.Single(running => running.Value == leader).Key);
    }

    /// <summary>Replaces the replicas one after another, and returns when the last has started.</summary>
    public void Deploy(bool isBroken = false, int secondsBetween = 10)
    {
        foreach (var replica in Replicas)
        {
            Wait(replica == Replicas[0] ? 0 : secondsBetween);
            _stopping.Enqueue(replica);
            Run(1);
            Broken.Remove(replica);
            if (isBroken)
            {
                Broken.Add(replica);
            }

            Run(RestartSeconds);
        }
    }

    /// <summary>Returns the length of each period without work, in seconds.</summary>
    public int[] FindOutages(string election) =>
        [.. Work[election].Prepend(0).Zip(Work[election].Append(Now + 1), (last, next) => next - last - 1).Where(seconds => seconds > 0)];

    private void Step(bool skipsRenewals)
    {
        Now++;
        RunReplicas();
        var index = _cluster.Log.State.Index;
        if (_stopping.TryDequeue(out var replica))
        {
            // This takes one second.
            _cluster.Stop(_members[replica]);
            ScheduleRestart(replica);
        }
        else if (skipsRenewals && IsSettled)
        {
            _cluster.Log.Now += TimeSpan.FromSeconds(1);
        }
        else
        {
            _cluster.Run(1);
        }

        _changedAt = _cluster.Log.State.Index == index ? _changedAt : Now;
        Monitor.Observe(_cluster.Log.State, Now, _cluster.Log.Now);
    }

    private void RunReplicas()
    {
        var (completed, fewest, most) = (0, int.MaxValue, 0);
        foreach (var replica in Replicas)
        {
            if (_startsAt.GetValueOrDefault(replica) == Now)
            {
                Start(replica);
            }

            var led = _members.TryGetValue(replica, out var member) ? RunServices(replica, member) : 0;
            completed += Broken.Contains(replica) ? 0 : led;
            (fewest, most) = (Math.Min(fewest, led), Math.Max(most, led));
        }

        LastInterruptedAt = completed < Work.Count ? Now : LastInterruptedAt;
        LastUnbalancedAt = most - fewest > 1 ? Now : LastUnbalancedAt;
    }

    /// <summary>Returns the number of elections that the replica leads.</summary>
    private int RunServices(string replica, string member)
    {
        var held = _cluster.HeldBy(member);
        foreach (var (election, term) in held)
        {
            if (!Broken.Contains(replica))
            {
                Work[election].Add(Now);
                continue;
            }

            _brokenSince.TryAdd((election, term), Now);
            if (Now - _brokenSince[(election, term)] < _case.SecondsToFailure)
            {
                continue;
            }

            switch (_case.Mode)
            {
                case FailureMode.Crash:
                    Crash(replica);
                    return held.Count;
                case FailureMode.StopHost:
                    Resign(member, election, term, quarantineMs: 0);
                    _stopping.Enqueue(replica);
                    return held.Count;
                default:
                    Resign(member, election, term, QuarantineMs);
                    break;
            }
        }

        return held.Count;
    }

    private void Resign(string member, string election, long term, int quarantineMs)
    {
        _cluster[member].Resign(election, term, VacancyCause.ServiceFailed, Error, quarantineMs);
        _changedAt = Now;
    }

    private void Crash(string replica)
    {
        _cluster.Crash(_members[replica]);
        ScheduleRestart(replica);
    }

    private void ScheduleRestart(string replica)
    {
        _members.Remove(replica);
        _startsAt[replica] = Now + RestartSeconds;
    }

    private void Start(string replica)
    {
        // The multiplier makes generated names sort in another order than their processes start.
        var member = _case.HasGeneratedNames ? $"shop-{++_processes * 7_919 % 10_000:d4}" : replica;
        _members[replica] = member;
        _startsAt.Remove(replica);
        _changedAt = Now;

        var single = new Registration(Name, 0, PromotionPolicy.Automatic);
        var balanced = single with { BalanceDelayMs = BalanceDelayMs };
        switch (_case.Kind)
        {
            case WorkloadKind.Election:
                _cluster.Start(member, settings => settings with { Registrations = [single] });
                break;
            case WorkloadKind.PartitionSet:
                var set = new PartitionRegistration(balanced, _case.Partitions);
                _cluster.Start(member, settings => settings with { PartitionSets = [set] });
                break;
            default:
                _cluster.Start(member, settings => settings);
                _cluster[member].Join(Enumerable.Range(0, _case.Partitions).Select(key => balanced with { Election = $"{Name}~{key}" }));
                break;
        }
    }
}
