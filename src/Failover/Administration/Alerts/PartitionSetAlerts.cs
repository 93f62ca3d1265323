using Failover.Configuration;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Finds the alerts of partition sets and election groups. A crash can vacate many elections, so each raises an event once.
/// </summary>
internal sealed class PartitionSetAlerts(TimeSpan delay)
{
    /// <summary>Identifies each set's current outage by its first vacancy, until all partitions have a leader again.</summary>
    private Dictionary<string, string> _outages = [];

    /// <summary>Returns the alerts that are active now.</summary>
    public List<Alert> Find(ClusterStatus status, IReadOnlyList<PartitionSetStatus> sets)
    {
        var vacant = status.Elections.Where(election => election.Leader is null && ElectionSets.NameOf(election) is not null)
            .ToLookup(election => ElectionSets.NameOf(election)!);
        _outages = vacant.ToDictionary(
            set => set.Key, set => _outages.GetValueOrDefault(set.Key) ?? IdOf(set.MinBy(election => election.Since)!));
        return
        [
            .. from set in sets
               from alike in vacant[set.Name].GroupBy(EventOf)
               select new Alert(
                   $"{status.ClusterId}/{_outages[set.Name]}-{alike.Key}",
                   alike.Key,
                   status.ClusterId,
                   set.Name,
                   status.Member,
                   $"{set.Name}: {set.Describe()}. {Describe(alike)}."),
        ];
    }

    private static string IdOf(ElectionStatus election) =>
        $"{election.Name}-after-term-{election.Term}-{election.Since.ToUnixTimeSeconds()}";

    private static string EventOf(ElectionStatus election) =>
        election.Request is not { } request ? Alert.NobodyLeads : request.IsEscalated ? Alert.RequestEscalated : Alert.RequestOpened;

    private string Describe(IGrouping<string, ElectionStatus> alike)
    {
        var (whole, part) = alike.First().Group is null ? ("set", "partition") : ("group", "election");
        var count = CountText.Of(alike.Count(), part);
        var causes = string.Join("; ", alike.Select(election => VacancyText.WhileVacant(election.Cause)).Distinct());
        var duration = VacancyTime.Describe(alike.MinBy(VacancyTime.Since)!, delay, span => ConfigurationProblems.Show(span));
        return alike.Key switch
        {
            Alert.RequestOpened => $"Promotion is awaiting approval for {count} ({causes})",
            Alert.RequestEscalated => $"Promotion is still undecided for {count} ({causes})",
            _ => $"The {whole} has been incomplete for {duration}, with no leader for {count} ({causes})",
        };
    }
}
