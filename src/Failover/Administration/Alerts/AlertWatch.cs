using System.Security.Cryptography;
using System.Text;
using Failover.Configuration;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Decides which alerts this member sends, and when. Every member tracks the conditions, but only the coordinator sends. A new coordinator
/// skips alerts that its predecessor had time to send. Without a majority there is no coordinator, so each member reports the outage
/// itself.
/// </summary>
/// <param name="patience">How long a vacancy or loss of majority must last before it raises an alert.</param>
internal sealed class AlertWatch(TimeSpan patience)
{
    /// <summary>How long the current coordinator has to send a due alert before other members assume that it was sent.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    /// <summary>Active alerts by id, kept until their condition is resolved.</summary>
    private readonly Dictionary<string, Standing> _standing = new(StringComparer.Ordinal);

    private readonly PartitionSetAlerts _sets = new(patience);

    /// <summary>The log index at which this member lost the majority. The log cannot advance until a majority is back.</summary>
    private long? _lostAfter;

    /// <summary>Evaluates the cluster status and returns the alerts to send now.</summary>
    /// <param name="status">This member's view of the cluster.</param>
    /// <param name="now">A monotonic time.</param>
    /// <param name="abandonment">See <see cref="ClusterFeed.Abandonment"/>.</param>
    public IReadOnlyList<Alert> Look(ClusterStatus status, TimeSpan now, string? abandonment = null)
    {
        if (abandonment is not null)
        {
            // The text names the recovery's term floor, so its hash is the same after a restart, and differs for another recovery.
            var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(abandonment)), 0, 4);
            var id = $"{status.ClusterId}/{status.Member}-abandoned-{hash}";
            return Note([new Alert(id, Alert.HistoryAbandoned, status.ClusterId, null, status.Member, abandonment)], isMine: true, now);
        }

        // Without a majority the local state is stale, so it must not raise or resolve any other alert.
        if (!status.HasSession)
        {
            _lostAfter ??= status.Index;
            return [.. Note([CreateNoMajority(status, _lostAfter.Value)], isMine: true, now)];
        }

        _lostAfter = null;
        var isMine = status.Coordinator == status.Member;
        return
        [
            .. End(status, isMine, now),
            .. Note(status.Elections.SelectMany(election => election.Partition is null ? Find(status, election) : []), isMine, now),
            .. Note(_sets.Find(status), isMine, now),
        ];
    }

    /// <summary>Records active alerts and returns those to send now.</summary>
    private List<Alert> Note(IEnumerable<Alert> found, bool isMine, TimeSpan now)
    {
        List<Alert> due = [];
        foreach (var alert in found)
        {
            if (!_standing.TryGetValue(alert.Id, out var standing))
            {
                var waits = alert.Event is Alert.NobodyLeads or Alert.NoMajority;
                _standing.Add(alert.Id, standing = new Standing(alert, now + (waits ? patience : TimeSpan.Zero)));
            }

            if (standing.IsTold || now < standing.Due)
            {
                continue;
            }

            standing.IsTold = isMine || now >= standing.Due + Window;
            if (isMine)
            {
                due.Add(alert);
            }
        }

        return due;
    }

    /// <summary>Removes resolved alerts and returns a resolution for those that had become due.</summary>
    private IEnumerable<Alert> End(ClusterStatus status, bool isMine, TimeSpan now)
    {
        var elections = status.Elections.ToDictionary(election => election.Name);
        var incomplete = status.PartitionSets.Where(set => set.Led < set.Count).Select(set => set.Name).ToHashSet<string?>();
        var over = _standing.Values
            .Where(standing => standing.Alert.Election is not { } election || elections.GetValueOrDefault(election) is not { Leader: null })
            .Where(standing => !incomplete.Contains(standing.Alert.Election))
            .ToLookup(standing => standing.Alert.Election);
        foreach (var ended in over)
        {
            string[] told = [.. ended.Where(standing => now >= standing.Due).Select(standing => standing.Alert.Id)];
            foreach (var standing in ended)
            {
                _standing.Remove(standing.Alert.Id);
            }

            // Each member sent its own no-majority alert, so each resolves its own.
            if (told.Length > 0 && (isMine || ended.Key is null))
            {
                yield return CreateEnd(status, ended.Key is null ? null : elections.GetValueOrDefault(ended.Key), ended.Key, told);
            }
        }
    }

    private IEnumerable<Alert> Find(ClusterStatus status, ElectionStatus election)
    {
        var cause = VacancyText.WhileVacant(election.Cause);
        if (election.Request is { } request)
        {
            var candidate = request.Candidate is { } proposed ? $"{proposed.Member} is proposed" : "no candidate is eligible";
            var id = $"request-{request.Number}-{request.OpenedAt.ToUnixTimeSeconds()}";
            yield return request.IsEscalated
                ? Create(
                    $"{id}-escalated",
                    Alert.RequestEscalated,
                    $"{election.Name} has no leader ({cause}), and promotion request {request.Number} is still undecided: {candidate}.")
                : Create(
                    id,
                    Alert.RequestOpened,
                    $"{election.Name} has no leader ({cause}). Promotion request {request.Number} is awaiting approval: {candidate}.");
        }
        else if (election.Leader is null)
        {
            yield return Create(
                $"{election.Name}-after-term-{election.Term}-{election.Since.ToUnixTimeSeconds()}",
                Alert.NobodyLeads,
                $"{election.Name} has had no leader for {ConfigurationProblems.Show(patience)} ({cause}).");
        }

        // Ids include a replicated timestamp, so they stay unique even after all data directories have been replaced.
        Alert Create(string id, string what, string text) =>
            new($"{status.ClusterId}/{id}", what, status.ClusterId, election.Name, status.Member, text);
    }

    private Alert CreateNoMajority(ClusterStatus status, long lostAfter) => new(
        $"{status.ClusterId}/no-majority-after-{lostAfter}",
        Alert.NoMajority,
        status.ClusterId,
        null,
        status.Member,
        $"{status.Member} has been unable to reach a majority of cluster {status.ClusterId} for {ConfigurationProblems.Show(patience)}. " +
        "Elections have no leader without a majority.");

    private static Alert CreateEnd(ClusterStatus status, ElectionStatus? election, string? name, string[] told)
    {
        var (what, text) = (name, election?.Leader) switch
        {
            (null, _) => (Alert.MajorityAgain, $"{status.Member} is connected to a majority of cluster {status.ClusterId} again."),
            _ when status.PartitionSets.FirstOrDefault(set => set.Name == name) is { } set =>
                (Alert.LeadsAgain, $"{name}: {set.Describe()}."),
            (_, null) => (Alert.LeadsAgain, $"Election {name} no longer exists."),
            (_, { } leader) => (Alert.LeadsAgain, $"{leader.Member} leads {name} again, in term {election!.Term}."),
        };
        return new Alert($"{told[0]}-over", what, status.ClusterId, name, status.Member, text) { Ends = told };
    }

    private sealed class Standing(Alert alert, TimeSpan due)
    {
        public Alert Alert => alert;

        public TimeSpan Due => due;

        public bool IsTold { get; set; }
    }
}
