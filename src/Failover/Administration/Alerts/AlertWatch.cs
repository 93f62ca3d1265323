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
internal sealed class AlertWatch(TimeSpan delay)
{
    /// <summary>How long the current coordinator has to send a due alert before other members assume that it was sent.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    /// <summary>Active alerts by id, kept until their condition is resolved.</summary>
    private readonly Dictionary<string, ActiveAlert> _active = new(StringComparer.Ordinal);

    private readonly PartitionSetAlerts _sets = new(delay);

    /// <summary>The log index at which this member lost the majority. The log cannot advance until a majority is back.</summary>
    private long? _lostAfter;

    /// <summary>
    /// Returns the alerts to send at this monotonic time. For the abandonment, see <see cref="ClusterFeed.Abandonment"/>.
    /// </summary>
    public IReadOnlyList<Alert> Evaluate(ClusterStatus status, TimeSpan now, string? abandonment = null)
    {
        if (abandonment is not null)
        {
            // The text names the recovery's term floor, so its hash is the same after a restart, and differs for another recovery.
            var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(abandonment)), 0, 4);
            var id = $"{status.ClusterId}/{status.Member}-abandoned-{hash}";
            return Track([new Alert(id, Alert.HistoryAbandoned, status.ClusterId, null, status.Member, abandonment)], isSender: true, now);
        }

        // Without a majority the local state is stale, so it must not raise or resolve any other alert.
        if (!status.HasSession)
        {
            _lostAfter ??= status.Index;
            return [.. Track([CreateNoMajority(status, _lostAfter.Value)], isSender: true, now)];
        }

        _lostAfter = null;
        var isSender = status.Coordinator == status.Member;
        var sets = ElectionSets.SummarizeAll(status.Elections);
        var single = status.Elections.Where(election => ElectionSets.NameOf(election) is null);
        return
        [
            .. Resolve(status, sets, isSender, now),
            .. Track(single.SelectMany(election => Find(status, election)), isSender, now),
            .. Track(_sets.Find(status, sets), isSender, now),
        ];
    }

    /// <summary>Records active alerts and returns those to send now.</summary>
    private List<Alert> Track(IEnumerable<Alert> found, bool isSender, TimeSpan now)
    {
        List<Alert> due = [];
        foreach (var alert in found)
        {
            if (!_active.TryGetValue(alert.Id, out var active))
            {
                var waits = alert.Event is Alert.NobodyLeads or Alert.NoMajority;
                _active.Add(alert.Id, active = new ActiveAlert(alert, now + (waits ? delay : TimeSpan.Zero)));
            }

            if (active.IsReported || now < active.Due)
            {
                continue;
            }

            active.IsReported = isSender || now >= active.Due + Window;
            if (isSender)
            {
                due.Add(alert);
            }
        }

        return due;
    }

    /// <summary>Removes resolved alerts and returns a resolution for those that had become due.</summary>
    private IEnumerable<Alert> Resolve(ClusterStatus status, IReadOnlyList<PartitionSetStatus> sets, bool isSender, TimeSpan now)
    {
        var elections = status.Elections.ToDictionary(election => election.Name);
        var incomplete = sets.Where(set => set.Led < set.Count).Select(set => set.Name).ToHashSet<string?>();
        var resolved = _active.Values
            .Where(active => active.Alert.Election is not { } election || elections.GetValueOrDefault(election) is not { Leader: null })
            .Where(active => !incomplete.Contains(active.Alert.Election))
            .ToLookup(active => active.Alert.Election);
        foreach (var ended in resolved)
        {
            string[] reported = [.. ended.Where(active => now >= active.Due).Select(active => active.Alert.Id)];
            foreach (var active in ended)
            {
                _active.Remove(active.Alert.Id);
            }

            // Each member sent its own no-majority alert, so each resolves its own.
            if (reported.Length > 0 && (isSender || ended.Key is null))
            {
                yield return CreateResolution(
                    status, sets, ended.Key is null ? null : elections.GetValueOrDefault(ended.Key), ended.Key, reported);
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
            var duration = VacancyTime.Describe(election, delay, span => ConfigurationProblems.Show(span));
            yield return Create(
                $"{election.Name}-after-term-{election.Term}-{election.Since.ToUnixTimeSeconds()}",
                Alert.NobodyLeads,
                $"{election.Name} has had no leader for {duration} ({cause}).");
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
        $"{status.Member} has been unable to reach a majority of cluster {status.ClusterId} for {ConfigurationProblems.Show(delay)}. " +
        "Elections have no leader without a majority.");

    private static Alert CreateResolution(
        ClusterStatus status, IReadOnlyList<PartitionSetStatus> sets, ElectionStatus? election, string? name, string[] reported)
    {
        var (what, text) = (name, election?.Leader) switch
        {
            (null, _) => (Alert.MajorityAgain, $"{status.Member} is connected to a majority of cluster {status.ClusterId} again."),
            _ when sets.FirstOrDefault(set => set.Name == name) is { } set =>
                (Alert.LeadsAgain, $"{name}: {set.Describe()}."),
            (_, null) => (Alert.LeadsAgain, $"Election {name} no longer exists."),
            (_, { } leader) => (Alert.LeadsAgain, $"{leader.Member} leads {name} again, in term {election!.Term}."),
        };
        return new Alert($"{reported[0]}-over", what, status.ClusterId, name, status.Member, text) { Ends = reported };
    }

    private sealed class ActiveAlert(Alert alert, TimeSpan due)
    {
        public Alert Alert => alert;

        public TimeSpan Due => due;

        public bool IsReported { get; set; }
    }
}
