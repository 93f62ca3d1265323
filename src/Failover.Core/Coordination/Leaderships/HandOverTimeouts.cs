using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Leaderships;

/// <summary>Determines how long a handover waits for a leader. Members send their stop timeouts with their registrations.</summary>
internal sealed class HandOverTimeouts(TermContext context)
{
    /// <summary>The announced stop timeouts of each session, by election or partition set.</summary>
    private readonly Dictionary<SessionId, Dictionary<string, int>> _stopTimeoutsMs = [];

    public void Register(SessionId session, IEnumerable<Registration> registrations)
    {
        foreach (var registration in registrations.Where(item => item.StopTimeoutMs is not null && MemberReports.IsWellFormed(item)))
        {
            var own = _stopTimeoutsMs[session] = _stopTimeoutsMs.GetValueOrDefault(session) ?? [];
            if (own.Count < MemberLimits.Elections)
            {
                own[NameOf(registration.Election)] = registration.StopTimeoutMs!.Value;
            }
        }
    }

    /// <summary>Removes the timeouts of a closed session.</summary>
    public void Forget(SessionId session) => _stopTimeoutsMs.Remove(session);

    /// <summary>
    /// A leadership ends when its services have stopped or, if the leader hangs or is deposed, when its lease has expired. Half of the
    /// minimum timeout is added for the release and the promotion.
    /// </summary>
    public TimeSpan Of(ElectionState election, HandOver handOver)
    {
        var minimum = context.Settings.HandOverTimeout;
        if (election.Leader is not { } leader)
        {
            return minimum;
        }

        var name = context.State.FindPartition(election.Name)?.Set ?? NameOf(election.Name);
        var stop = TimeSpan.FromMilliseconds(_stopTimeoutsMs.GetValueOrDefault(leader)?.GetValueOrDefault(name) ?? 0);
        var own = context.Settings.LeaseRules;
        var expiry = (context.State.Find(leader)?.Lease ?? own).ExpiryTimeFor(own);
        var voluntaryEnd = stop > expiry ? stop : expiry;
        var end = handOver.Force ? context.Settings.ForceDelay + expiry : voluntaryEnd;
        return end > minimum / 2 ? end + (minimum / 2) : minimum;
    }

    /// <summary>The elections of a group share their options, so they need only one entry.</summary>
    private static string NameOf(string election) => NameSyntax.GroupOf(election) is { } group ? NameSyntax.AllOf(group) : election;
}
