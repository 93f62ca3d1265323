using System.Security.Cryptography;
using System.Text;
using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Writes the alerts and resolutions of one evaluation of <see cref="ServiceAlertWatch"/>.</summary>
internal sealed class ServiceAlertWriter(ClusterStatus status, ClusterState state)
{
    public Alert CreateAlert(ServiceIncident incident, Func<string, RepeatedFailure> failureOf)
    {
        string[] elections = [.. incident.Failing.Order(StringComparer.Ordinal)];
        var example = elections.MinBy(name => FailingWorkText.RankAsExample(failureOf(name)))!;
        var failure = failureOf(example);
        var quoted = failure with { Error = failure.Error is { } error ? AlertText.QuoteError(error) : null };
        var text = $"{FailingWorkText.Describe(AlertText.NameOf(example), quoted)} To see its terms, run: failover elections {example}";
        var alert = new Alert(IdOf(incident), Alert.ServiceFailing, status.ClusterId, incident.Subject, status.Member, text);
        if (example == incident.Subject)
        {
            return alert;
        }

        return alert with
        {
            Text = $"{FailingWorkText.DescribeSet(incident.Subject, elections.Length)} {text}",
            Count = elections.Length,
            Elections = [.. elections.Take(Alert.MaxListed)],
        };
    }

    public Alert CreateLossAlert(ServiceIncident incident, IReadOnlyDictionary<string, EndedTerm> losses)
    {
        string[] elections = [.. incident.Failing.Order(StringComparer.Ordinal)];
        var example = elections.MaxBy(name => losses[name].EndedAt)!;
        var loss = losses[example];
        var summary = elections.Length == 1
            ? "1 election keeps losing its leader"
            : $"{elections.Length} elections keep losing their leaders";
        var text = $"{summary}. Most recently, {AlertText.NameOf(example)} lost {loss.Member} in term {loss.Term} "
            + $"({VacancyText.Of(loss.EndCause)}). Check that member's log. To see the terms, run: failover elections {example}";
        return new Alert(IdOf(incident), Alert.ServiceFailing, status.ClusterId, incident.Subject, status.Member, text)
        {
            Count = elections.Length,
            Elections = [.. elections.Take(Alert.MaxListed)],
        };
    }

    /// <summary>Its id differs for each incident, because nothing makes a receiver forget the id of a resolution.</summary>
    public Alert CreateResolution(ServiceIncident incident)
    {
        var ended = IdOf(incident);
        var id = $"{ended}-over-{incident.LastFailedAt.ToUnixTimeMilliseconds()}";
        var text = incident.IsLeaderLoss
            ? "Every election that kept losing its leader has had a term of five minutes, or was removed."
            : DescribeEnd(incident.Subject);
        return new Alert(id, Alert.ServiceResolved, status.ClusterId, incident.Subject, status.Member, text) { Ends = [ended] };
    }

    /// <summary>
    /// The id names no term, because a member that starts during a long incident no longer finds its beginning in the history. It omits a
    /// group's asterisk, because scripts put ids into paths.
    /// </summary>
    private string IdOf(ServiceIncident incident)
    {
        var history = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(state.Origin ?? "")), 0, 4);
        var problem = incident.IsLeaderLoss ? "leader-losses" : $"{incident.Subject.TrimEnd('*')}-{Alert.ServiceFailing}";
        return $"{status.ClusterId}/{problem}-{history}";
    }

    private string DescribeEnd(string subject)
    {
        if (state.Elections.TryGetValue(subject, out var election))
        {
            return election.Leader is { } leader
                ? $"The work of {subject} has stopped failing: {leader.Member} leads in term {election.Term}."
                : $"The work of {subject} has stopped failing, but the election has no leader at the moment.";
        }

        ElectionState[] elections = [.. state.Elections.Values.Where(one => state.BalanceScopeOf(one.Name) == subject)];
        return elections.Length == 0
            ? $"{subject}, whose work kept failing, no longer exists."
            : $"The work of {subject} has stopped failing: {elections.Count(one => !one.IsVacant)} of {elections.Length} led.";
    }
}
