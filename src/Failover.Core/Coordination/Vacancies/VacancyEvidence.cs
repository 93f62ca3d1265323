using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Coordination.Vacancies;

/// <summary>
/// Collects evidence about the old leader and its possible successors, and has the voters probe the old leader periodically.
/// </summary>
internal sealed class VacancyEvidence(TermContext context, LeaseExpiry leases, ICandidateTracker candidates)
{
    /// <summary>The probe results, by old leader.</summary>
    private readonly SortedDictionary<string, ReachabilityProbe> _probes = new(StringComparer.Ordinal);

    /// <summary>Asks the voters to probe the old leader, unless they did so recently or there is no old leader.</summary>
    public void RequestProbes(ElectionState election)
    {
        if (election.Last?.Leader.Member is not { } member || IsEnding(election))
        {
            return;
        }

        if (!_probes.TryGetValue(member, out var probe))
        {
            _probes[member] = probe = new ReachabilityProbe(context.Now, SendProbes(election.Last.Leader));
        }
        else if (context.Now >= probe.RequestedAt + context.Settings.ProbeInterval)
        {
            // Earlier results remain valid until new ones replace them.
            probe.RequestedAt = context.Now;
            SendProbes(election.Last.Leader);
        }

        context.Wake(probe.RequestedAt + context.Settings.ProbeInterval);
        if (!IsComplete(probe))
        {
            context.Wake(probe.RequestedAt + context.Settings.ProbeTimeout);
        }
    }

    /// <summary>Whether the probes of the old leader have completed or timed out.</summary>
    public bool IsProbeComplete(ElectionState election) =>
        election.Last?.Leader.Member is not { } member
        || (!IsEnding(election) && _probes.TryGetValue(member, out var probe) && IsComplete(probe));

    /// <summary>Whether no voter has reported a second probe of the old leader to this coordinator.</summary>
    public bool IsFirstProbe(ElectionState election) =>
        election.Last is { } last && _probes.GetValueOrDefault(last.Leader.Member) is not { IsRepeated: true };

    /// <summary>Records a member's probe result. Returns false if it only repeats what is known, which affects no vacancy.</summary>
    public bool Probed(Link link, SessionMessage.ProbeResult result)
    {
        if (!_probes.TryGetValue(result.Member, out var probe))
        {
            return false;
        }

        var before = (probe.Result, probe.Process, probe.IsRepeated, IsComplete(probe));

        // Leaders communicate only with the coordinator, so another member's last contact time is meaningless.
        probe.Record(new Sighting(link.Id.Member, result.Address, HeardMsAgo: null));
        probe.Process = result.Process ?? (result.Address == Reachability.Answers ? probe.Process : null);
        return before != (probe.Result, probe.Process, probe.IsRepeated, IsComplete(probe));
    }

    /// <summary>Discards the probe results for a member whose leadership has just ended, because they predate the vacancy.</summary>
    public void Forget(string member) => _probes.Remove(member);

    public Evidence Collect(ClusterState state, ElectionState election, Ranking ranking)
    {
        var old = election.Last?.Leader;
        var probe = old is { } leader ? _probes.GetValueOrDefault(leader.Member) : null;
        var lastContact = old is { } ended ? leases.FindEnded(ended)?.LastContact : null;

        // Only the coordinator that closed the old leader's session knows its process, but a process that was replaced never returns.
        var wasReplaced = election.Request is { Evidence.IsOldLeaderReplaced: true } && probe?.Result == Reachability.Answers;
        return new Evidence
        {
            Cause = election.Cause,
            OldLeader = old,
            LeaseHasRunOut = old is not { } session || !state.IsOpen(session) || election.IsVacant,
            OldLeaderAddress = probe?.Result ?? Reachability.Unknown,
            IsOldLeaderReplaced = wasReplaced || IsReplaced(old),
            Sightings =
            [
                .. (probe?.Sightings.Values ?? Enumerable.Empty<Sighting>()).Select(sighting =>
                    sighting.By == context.Settings.Self
                        ? sighting with { HeardMsAgo = (context.Now - lastContact)?.TotalMilliseconds }
                        : sighting),
            ],
            Candidates = ranking.Report(state, election, candidates),
            // A hung member's connection stays open after its session has ended.
            Connected = LinkTable.CountVoters(context.Links.Accepted.Where(link => state.IsOpen(link.Id))),
            Quorum = VoterSet.QuorumOf(context.Voters.Count),
            Members = context.Voters.Count,
            RecentPromotions = election.History[Math.Max(0, election.History.Length - 5)..],
        };
    }

    /// <summary>Whether a different process now responds at the address of an ended session.</summary>
    public bool IsReplaced(SessionId? ended) =>
        ended is { } id
        && leases.FindEnded(id) is { } last
        && _probes.GetValueOrDefault(id.Member)?.Process is { } responding
        && responding != last.Session.Process;

    /// <summary>
    /// Whether the end of the leadership is planned but not committed. A probe now would not be evidence about the vacancy.
    /// </summary>
    private bool IsEnding(ElectionState election) => context.State.Elections.GetValueOrDefault(election.Name) is { IsVacant: false };

    private bool IsComplete(ReachabilityProbe probe) =>
        probe.Pending <= 0 || context.Now >= probe.RequestedAt + context.Settings.ProbeTimeout;

    private int SendProbes(SessionId leader)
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

        var sent = 0;
        foreach (var link in context.Links.Accepted.Where(link => !link.Session.IsNonVoter && link.Id.Member != leader.Member))
        {
            sent++;
            context.Send(link, new SessionMessage.Probe(leader.Member) { EndPoint = endPoint });
        }

        return sent;
    }
}
