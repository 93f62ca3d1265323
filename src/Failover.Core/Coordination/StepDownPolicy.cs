using Failover.Coordination.Members;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>
/// A coordinator that also leads would be missed twice in one crash: Raft would have to elect before anybody is promoted. So it
/// gives up coordinating while another member, which leads nothing, could do it. No leadership changes by that, as long as Raft elects
/// quickly: where its rounds are slow, because the machines or the network are busy, or where the election before took long, the next could
/// outlast the leases. It could, too, where every member that is left is needed for it; and then nobody could be promoted without this
/// member anyway.
/// </summary>
internal sealed class StepDownPolicy(CoordinatorSettings settings)
{
    /// <summary>
    /// For this many times as long as a coordinator was missed, elections may still be slow: members that elected in vain are more patient
    /// for a while (docs/design/raft.md), and so is the election that stepping down begins.
    /// </summary>
    private const int CalmPerMissed = 40;

    /// <summary>
    /// The last delay. It outlives the Raft term: should another member not be elected, the next try is made later than this one.
    /// </summary>
    private TimeSpan _delay = TimeSpan.Zero;

    private TimeSpan _calm;
    private bool _hasSteppedDown;

    /// <summary>Since when this coordinator leads something, and the others suffice to elect another; or null.</summary>
    private TimeSpan? _usefulSince;

    /// <summary>A coordinator that is missed for longer was not elected at once.</summary>
    private TimeSpan SlowElection => settings.Timing.Lease / 4;

    /// <summary>A Raft term begins here; there was no coordinator for that long before.</summary>
    public void BeginTerm(TimeSpan missed)
    {
        var calm = missed > SlowElection ? missed * CalmPerMissed : TimeSpan.Zero;
        _calm = Earlier(calm, settings.LongestStepDownDelay);
        (_hasSteppedDown, _usefulSince) = (false, null);
    }

    /// <summary>Steps down where that helps, and could not be noticed.</summary>
    /// <param name="context">The Raft term.</param>
    /// <param name="candidates">What is known of the other members.</param>
    /// <param name="slowAt">When Raft was last slow; null for never.</param>
    public void StepDownIfUseful(TermContext context, CandidateFacts candidates, TimeSpan? slowAt)
    {
        // The connection of a frozen member stands after its session has ended; it elects nobody.
        Link[] alive = [.. context.Links.Welcome.Where(link => context.State.IsOpen(link.Id))];
        var others = LinkTable.CountVoters(alive) - 1;
        var isUseful = candidates.LeadershipsOf(settings.Self) > 0 && others >= Roster.QuorumOf(context.Voters.Count);
        _usefulSince = isUseful ? _usefulSince ?? context.Now : null;
        if (_hasSteppedDown || _usefulSince is not { } since || !alive.Any(link => CouldCoordinate(link, candidates)))
        {
            return;
        }

        var delay = Later(_delay, settings.FirstStepDownDelay);
        var at = Later(Later(since, slowAt ?? since) + delay, context.Since + _calm);
        if (context.Now < at)
        {
            context.Wake(at);
            return;
        }

        _hasSteppedDown = true;
        _delay = Earlier(delay * 2, settings.LongestStepDownDelay);
        context.Output(new CoordinatorOutput.StepDown(context.RaftTerm));
    }

    /// <summary>Members that lead nothing stand for election first (docs/design/raft.md).</summary>
    private static bool CouldCoordinate(Link link, CandidateFacts candidates) =>
        !link.Session.IsJoined && candidates.LeadershipsOf(link.Id.Member) == 0 && candidates.FindUnheard(link.Id) is null;

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TimeSpan Earlier(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
