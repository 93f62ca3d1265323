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
        var subject = incident.Subject;
        var example = FailingWorkText.ChooseExample(incident.Failing.Order(StringComparer.Ordinal), failureOf);
        var failure = failureOf(example);
        var quoted = failure with { Error = failure.Error is { } error ? AlertText.QuoteError(error) : null };
        var extent = incident.Kind switch
        {
            ServiceIncidentKind.Set => $"{subject} is failing in {FailingWorkText.Count(subject, incident.Failing.Count)} so far. ",
            ServiceIncidentKind.MostOfSet => $"Most of {subject} is failing: {DescribeShare(incident)} so far. ",
            _ => "",
        };
        var text = FailingWorkText.Describe(AlertText.NameOf(example), quoted);
        return Create(incident, $"{extent}{text} To see its terms, run: failover elections {example}");
    }

    /// <summary>It does not quote a health check's description, which may contain a secret.</summary>
    public Alert CreateLossAlert(ServiceIncident incident, Func<string, RepeatedFailure> lossOf)
    {
        var example = incident.Failing.Order(StringComparer.Ordinal).MaxBy(name => lossOf(name).At)!;
        var text = FailingWorkText.DescribeLosses(incident.Failing.Count, AlertText.NameOf(example), lossOf(example) with { Error = null });
        return Create(incident, $"{text} To see the terms, run: failover elections {example}");
    }

    /// <summary>Its id differs for each incident, because nothing makes a receiver forget the id of a resolution.</summary>
    public Alert CreateResolution(ServiceIncident incident)
    {
        var subject = incident.Subject;
        var ended = IdOf(incident.Kind, subject);
        var id = $"{ended}-over-{incident.LastFailedAt.ToUnixTimeMilliseconds()}";
        var text = incident.Kind switch
        {
            ServiceIncidentKind.LeaderLosses =>
                "Every election that kept losing its leader has had a term of five minutes, has had no leader for an hour, or was removed.",
            ServiceIncidentKind.MostOfSet when FailingShare.Of(incident, state).Total > 0 =>
                $"Most of {subject} is no longer failing. Still failing: {DescribeShare(incident)}.",
            _ => DescribeEnd(subject),
        };

        // The second incident of a set may have ended while no member that knew of it was running.
        string[] ends = incident.Kind == ServiceIncidentKind.Set ? [ended, IdOf(ServiceIncidentKind.MostOfSet, subject)] : [ended];
        return new Alert(id, Alert.ServiceResolved, status.ClusterId, subject, status.Member, text) { Ends = ends };
    }

    private Alert Create(ServiceIncident incident, string text)
    {
        var id = IdOf(incident.Kind, incident.Subject);
        var alert = new Alert(id, Alert.ServiceFailing, status.ClusterId, incident.Subject, status.Member, text);
        if (incident.Kind == ServiceIncidentKind.Election)
        {
            return alert;
        }

        return alert with
        {
            Count = incident.Failing.Count,
            Elections = [.. incident.Failing.Order(StringComparer.Ordinal).Take(Alert.MaxListed)],
        };
    }

    /// <summary>
    /// The id names no term, because a member that starts during a long incident no longer finds its beginning in the history. It omits a
    /// group's asterisk, because scripts put ids into paths.
    /// </summary>
    private string IdOf(ServiceIncidentKind kind, string subject)
    {
        var history = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(state.Origin ?? "")), 0, 4);
        var problem = kind switch
        {
            ServiceIncidentKind.LeaderLosses => "leader-losses",
            ServiceIncidentKind.MostOfSet => $"{subject.TrimEnd('*')}-mostly-failing",
            _ => $"{subject.TrimEnd('*')}-{Alert.ServiceFailing}",
        };
        return $"{status.ClusterId}/{problem}-{history}";
    }

    private string DescribeShare(ServiceIncident incident)
    {
        var share = FailingShare.Of(incident, state);
        return $"{share.Failing} of {FailingWorkText.Count(incident.Subject, share.Total)}";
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
