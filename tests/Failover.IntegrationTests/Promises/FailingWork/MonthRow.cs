using Failover.Administration;
using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>Plays one situation on one application, and describes the outcome as a row of <c>month.txt</c>.</summary>
internal sealed class MonthRow
{
    public const string Header = """
        # What a team observes, in virtual seconds. OrdinaryMonthTests checks this table, and FAILOVER_REWRITE=1 rewrites it.
        #   service-failing   when it was sent, from the start of the situation, and when it was resolved, from the end of the cause
        #   nobody-leads      how many were sent
        #   --check           how long it failed because a service kept failing, and otherwise because of a vacancy
        #   resumes, even     when all work ran again, and when the replicas' shares were even again, from the end of the cause
        #   terms             how many terms began
        #
        # situation                       | work       | replicas    | service-failing | nobody-leads | --check   | resumes | even | terms
        """;

    /// <summary>The first terms are then too long to count as repeated failures, as in an application that has run for days.</summary>
    private const int Uptime = 24 * 3_600;

    /// <summary>Longer than any resolution takes.</summary>
    private const int Aftermath = 4 * 3_600;

    private readonly WorkCase _case;
    private readonly WorkCluster _cluster;
    private readonly int _firstTerms;
    private readonly int _endedAt;

    public MonthRow(MonthSituation situation, WorkCase workCase)
    {
        Situation = situation;
        _case = workCase;
        _cluster = new WorkCluster(workCase);
        _cluster.Wait(Uptime);
        _firstTerms = _cluster.Promotions;
        situation.Play(_cluster);
        _endedAt = _cluster.Now;
        _cluster.Wait(Aftermath);
    }

    public MonthSituation Situation { get; }

    public IEnumerable<string> ServiceEvents => _cluster.Notifications.Select(alert => alert.Event);

    public IEnumerable<string> EventsAboutMostOfSet => _cluster.EventsAboutMostOfSet;

    /// <summary>Whether an incident concerns a partition set. Unconfirmed crashes are lost leaders, which concern the cluster.</summary>
    public bool ReportsSet => _case is { Kind: not WorkloadKind.Election, ConfirmsCrashes: true };

    public bool EndsGreen => _cluster.Monitor.IsGreen;

    public int SecondsUntilResumed => Math.Max(0, _cluster.LastInterruptedAt - _endedAt);

    public int SecondsUntilEven => Math.Max(0, _cluster.LastUnbalancedAt - _endedAt);

    public override string ToString()
    {
        var monitor = _cluster.Monitor;
        var work = _case.Kind == WorkloadKind.Election ? "election" : "partitions";
        var replicas = $"{_case.Replicas} {(_case.HasGeneratedNames ? "generated" : "stable")}";
        var vacancies = monitor.Sent.Count(sent => sent.Alert.Event == Alert.NobodyLeads);
        var check = $"{monitor.SecondsFailing}, {monitor.SecondsVacant}";
        return $"{Situation.Name,-33} | {work,-10} | {replicas,-11} | {DescribeIncidents(),-15} | {vacancies,12} | {check,-9} "
            + $"| {SecondsUntilResumed,7} | {SecondsUntilEven,4} | {_cluster.Promotions - _firstTerms,5}";
    }

    private string DescribeIncidents()
    {
        var opened = TimesOf(Alert.ServiceFailing).Select(at => at - Uptime);
        var resolved = TimesOf(Alert.ServiceResolved).Select(at => at - _endedAt);
        return opened.Any() ? string.Join("; ", opened.Zip(resolved, (from, to) => $"{from}, {to}")) : "none";
    }

    private IEnumerable<int> TimesOf(string alertEvent) =>
        _cluster.Monitor.Sent.Where(sent => sent.Alert.Event == alertEvent && !Notification.IsAboutMostOfSet(sent.Alert.Id))
            .Select(sent => sent.At);
}
