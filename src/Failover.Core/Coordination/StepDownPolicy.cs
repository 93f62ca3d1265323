using Failover.Coordination.Members;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>
/// Moves the coordinator role off a member that leads an election. If such a member crashes, a Raft election must finish before a successor
/// can be promoted, so the coordinator steps down when a voter that leads nothing could take over.
/// </summary>
/// <remarks>
/// Stepping down leaves leaderships intact only if the Raft election finishes before the leases expire. It is therefore postponed after
/// slow round trips or a slow Raft election, and while the election timeouts are backed off. It is skipped if the other connected voters
/// are not a majority: the election could be slow, and no successor could be promoted without this member anyway. It is also skipped
/// while any member is starved, because that member could neither vote nor connect to the next coordinator.
/// </remarks>
internal sealed class StepDownPolicy(CoordinatorSettings settings)
{
    /// <summary>
    /// After a slow Raft election, stepping down waits this multiple of its duration. Voters keep longer timeouts for a while
    /// after failed elections (docs/design/raft.md), so the next election would also be slow.
    /// </summary>
    private const int CooldownFactor = 40;

    /// <summary>The backoff delay. It outlives the Raft term, so that the next attempt waits longer if this member is re-elected.</summary>
    private TimeSpan _delay = TimeSpan.Zero;

    /// <summary>When this member last stepped down, in any Raft term.</summary>
    private TimeSpan _steppedDownAt;

    /// <summary>The minimum time from the start of this Raft term to a step-down. Zero unless its Raft election was slow.</summary>
    private TimeSpan _cooldown;

    /// <summary>Whether a step-down was requested in this Raft term. There is at most one.</summary>
    private bool _hasSteppedDown;

    /// <summary>Since when this coordinator has led an election while the other voters could elect a replacement, or null.</summary>
    private TimeSpan? _usefulSince;

    /// <summary>A Raft election counts as slow if a connected majority had no coordinator for longer than this.</summary>
    private TimeSpan SlowElection => settings.Timing.Lease / 4;

    /// <summary>Starts a Raft term.</summary>
    /// <param name="vacancy">How long there was no coordinator before it.</param>
    /// <param name="majorityFor">How long this member has been connected to a majority, or null if that is unknown.</param>
    public void BeginTerm(TimeSpan vacancy, TimeSpan? majorityFor)
    {
        // No election can succeed without a majority, so that time does not predict how long the next one takes.
        var election = Min(vacancy, majorityFor ?? vacancy);
        var cooldown = election > SlowElection ? election * CooldownFactor : TimeSpan.Zero;
        _cooldown = Min(cooldown, settings.MaxStepDownDelay);
        (_hasSteppedDown, _usefulSince) = (false, null);
    }

    /// <summary>Restarts the delay, which also leaves the other voters time to end their own backoff.</summary>
    public void Postpone(TimeSpan now) => _usefulSince = _usefulSince is null ? null : now;

    /// <summary>
    /// Steps down if that is useful and is not expected to affect any leadership. <paramref name="slowAt"/> is when a Raft round trip was
    /// last slow.
    /// </summary>
    public void StepDownIfUseful(TermContext context, CandidateTracker candidates, StarvationTracker starvation, TimeSpan? slowAt)
    {
        // A hung member's connection stays open after its session has ended, but that member cannot vote.
        Link[] alive = [.. context.Links.Accepted.Where(link => context.State.IsOpen(link.Id))];
        var others = LinkTable.CountVoters(alive) - 1;
        var isUseful = candidates.LeadershipsOf(settings.Self) > 0
            && others >= VoterSet.QuorumOf(context.Voters.Count)
            && !starvation.IsAnyStarved;
        _usefulSince = isUseful ? _usefulSince ?? context.Now : null;
        if (_hasSteppedDown || _usefulSince is not { } since || !alive.Any(link => CouldCoordinate(link, candidates)))
        {
            return;
        }

        // The backoff ends after a long time without an attempt.
        var isRecent = context.Now - _steppedDownAt < 2 * settings.MaxStepDownDelay;
        var delay = Max(isRecent ? _delay : TimeSpan.Zero, settings.FirstStepDownDelay);
        var at = Max(Max(since, slowAt ?? since) + delay, context.Since + _cooldown);
        if (context.Now < at)
        {
            context.Wake(at);
            return;
        }

        (_hasSteppedDown, _steppedDownAt) = (true, context.Now);
        _delay = Min(delay * 2, settings.MaxStepDownDelay);
        context.Output(new CoordinatorOutput.StepDown(context.RaftTerm));
    }

    /// <summary>Voters that lead nothing start a Raft election first (docs/design/raft.md).</summary>
    private static bool CouldCoordinate(Link link, CandidateTracker candidates) =>
        !link.Session.IsNonVoter && candidates.LeadershipsOf(link.Id.Member) == 0 && candidates.WhyUnavailable(link.Id) is null;

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
