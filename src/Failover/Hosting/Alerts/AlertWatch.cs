using System.Security.Cryptography;
using System.Text;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Hosting.Alerts;

/// <summary>
/// Decides what this member tells, and when. Every member watches, and the coordinator tells: one that becomes coordinator later leaves
/// alone what its predecessor had the time to tell. Without a majority there is no coordinator, and each member speaks for itself.
/// </summary>
/// <param name="patience">How long nobody may lead.</param>
internal sealed class AlertWatch(TimeSpan patience)
{
    /// <summary>How long the coordinator of the moment has for telling an event.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    /// <summary>What was found wrong, by its id, until its election is led again.</summary>
    private readonly Dictionary<string, Standing> _standing = new(StringComparer.Ordinal);

    /// <summary>The log's index where this member lost the majority: it goes on only when there is one again.</summary>
    private long? _lostAfter;

    /// <summary>Looks at the cluster, and returns what is to be told now.</summary>
    /// <param name="status">What this member knows.</param>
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

        // What a member knows without a majority is old: it neither begins nor ends anything else.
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
            .. Note(status.Elections.SelectMany(election => Find(status, election)), isMine, now),
        ];
    }

    /// <summary>Remembers what was found, and returns what of it is to be told now.</summary>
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

    /// <summary>Forgets what is over, and returns what ends the alerts that were told of it.</summary>
    private IEnumerable<Alert> End(ClusterStatus status, bool isMine, TimeSpan now)
    {
        var elections = status.Elections.ToDictionary(election => election.Name);
        var over = _standing.Values
            .Where(standing => standing.Alert.Election is not { } election || elections.GetValueOrDefault(election) is not { Leader: null })
            .ToLookup(standing => standing.Alert.Election);
        foreach (var ended in over)
        {
            string[] told = [.. ended.Where(standing => now >= standing.Due).Select(standing => standing.Alert.Id)];
            foreach (var standing in ended)
            {
                _standing.Remove(standing.Alert.Id);
            }

            // That there was no majority each member has told for itself.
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
                    $"Nobody leads {election.Name} ({cause}), and nobody has decided on promotion request {request.Number}: {candidate}.")
                : Create(
                    id,
                    Alert.RequestOpened,
                    $"Nobody leads {election.Name} ({cause}). Promotion request {request.Number} waits for approval: {candidate}.");
        }
        else if (election.Leader is null)
        {
            yield return Create(
                $"{election.Name}-after-term-{election.Term}-{election.Since.ToUnixTimeSeconds()}",
                Alert.NobodyLeads,
                $"Nobody has led {election.Name} for {ConfigurationProblems.Show(patience)} ({cause}).");
        }

        // With the time, by the replicated clock, an id is not that of an event before all data directories were replaced.
        Alert Create(string id, string what, string text) =>
            new($"{status.ClusterId}/{id}", what, status.ClusterId, election.Name, status.Member, text);
    }

    private Alert CreateNoMajority(ClusterStatus status, long lostAfter) => new(
        $"{status.ClusterId}/no-majority-after-{lostAfter}",
        Alert.NoMajority,
        status.ClusterId,
        null,
        status.Member,
        $"{status.Member} has reached no majority of the cluster {status.ClusterId} for {ConfigurationProblems.Show(patience)}. " +
        "Without one nobody leads.");

    private static Alert CreateEnd(ClusterStatus status, ElectionStatus? election, string? name, string[] told)
    {
        var (what, text) = (name, election?.Leader) switch
        {
            (null, _) => (Alert.MajorityAgain, $"{status.Member} is connected to a majority of the cluster {status.ClusterId} again."),
            (_, null) => (Alert.LeadsAgain, $"The election {name} is gone."),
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
