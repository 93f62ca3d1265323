using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>
/// Collects evidence about the old leader and its possible successors, and has the voters probe the old leader periodically.
/// </summary>
internal sealed class VacancyEvidence(TermContext context, LeaseExpiry leases, ICandidateFacts candidates)
{
    /// <summary>The probe results, by old leader.</summary>
    private readonly SortedDictionary<string, ReachabilityProbe> _surveys = new(StringComparer.Ordinal);

    /// <summary>Asks the voters to probe the old leader, unless they did so recently or there is no old leader.</summary>
    public void AskMembersToLook(ElectionState election)
    {
        if (election.Last?.Leader.Member is not { } member || IsEnding(election))
        {
            return;
        }

        if (!_surveys.TryGetValue(member, out var survey))
        {
            _surveys[member] = survey = new ReachabilityProbe(context.Now, SendLooks(election.Last.Leader));
        }
        else if (context.Now >= survey.AskedAt + context.Settings.LookInterval)
        {
            // Earlier results remain valid until new ones replace them.
            survey.AskedAt = context.Now;
            SendLooks(election.Last.Leader);
        }

        context.Wake(survey.AskedAt + context.Settings.LookInterval);
        if (!IsComplete(survey))
        {
            context.Wake(survey.AskedAt + context.Settings.LookTimeout);
        }
    }

    /// <summary>Whether the probes of the old leader have completed or timed out.</summary>
    public bool IsSurveyComplete(ElectionState election) =>
        election.Last?.Leader.Member is not { } member
        || (!IsEnding(election) && _surveys.TryGetValue(member, out var survey) && IsComplete(survey));

    /// <summary>Records a member's probe result.</summary>
    public void Seen(Link link, SessionMessage.Seen seen)
    {
        if (_surveys.TryGetValue(seen.Member, out var survey))
        {
            // Leaders communicate only with the coordinator, so another member's last contact time is meaningless.
            survey.Note(new Sighting(link.Id.Member, seen.Address, HeardMsAgo: null));
            survey.Process = seen.Process ?? (seen.Address == Reachability.Answers ? survey.Process : null);
        }
    }

    /// <summary>Discards the probe results for a member whose leadership has just ended, because they predate the vacancy.</summary>
    public void Forget(string member) => _surveys.Remove(member);

    public Evidence Collect(ClusterState state, ElectionState election, Ranking ranking)
    {
        var old = election.Last?.Leader;
        var survey = old is { } leader ? _surveys.GetValueOrDefault(leader.Member) : null;
        var heardAt = old is { } ended ? leases.FindEnded(ended)?.HeardAt : null;
        return new Evidence
        {
            Cause = election.Cause,
            OldLeader = old,
            LeaseHasRunOut = old is not { } session || !state.IsOpen(session) || election.IsVacant,
            OldLeaderAddress = survey?.Verdict ?? Reachability.Unknown,
            IsOldLeaderReplaced = IsReplaced(old),
            Sightings =
            [
                .. (survey?.Sightings.Values ?? Enumerable.Empty<Sighting>()).Select(sighting =>
                    sighting.By == context.Settings.Self
                        ? sighting with { HeardMsAgo = (context.Now - heardAt)?.TotalMilliseconds }
                        : sighting),
            ],
            Candidates = ranking.Report(state, election, candidates),
            // A hung member's connection stays open after its session has ended.
            Connected = LinkTable.CountVoters(context.Links.Welcome.Where(link => state.IsOpen(link.Id))),
            Quorum = VoterSet.QuorumOf(context.Voters.Count),
            Members = context.Voters.Count,
            RecentPromotions = election.History[Math.Max(0, election.History.Length - 5)..],
        };
    }

    /// <summary>Whether a different process now responds at the address of an ended session.</summary>
    public bool IsReplaced(SessionId? ended) =>
        ended is { } id
        && leases.FindEnded(id) is { } last
        && _surveys.GetValueOrDefault(id.Member)?.Process is { } answering
        && answering != last.Session.Process;

    /// <summary>
    /// Whether the end of the leadership is planned but not committed. A probe now would not be evidence about the vacancy.
    /// </summary>
    private bool IsEnding(ElectionState election) => context.State.Elections.GetValueOrDefault(election.Name) is { IsVacant: false };

    private bool IsComplete(ReachabilityProbe survey) =>
        survey.Missing <= 0 || context.Now >= survey.AskedAt + context.Settings.LookTimeout;

    private int SendLooks(SessionId leader)
    {
        string? endPoint = null;
        if (!context.Voters.Contains(leader.Member))
        {
            endPoint = leases.FindEnded(leader)?.Session.EndPoint;
            if (endPoint is null)
            {
                // The non-voting member has left, and its address is unknown.
                return 0;
            }
        }

        var asked = 0;
        foreach (var link in context.Links.Welcome.Where(link => !link.Session.IsJoined && link.Id.Member != leader.Member))
        {
            asked++;
            context.Send(link, new SessionMessage.Look(leader.Member) { EndPoint = endPoint });
        }

        return asked;
    }
}
