using static Comparison.Replaying.ReplayFrame;

namespace Comparison.Replaying;

/// <summary>Finds a member's election timer and log at any moment of an election, from the states that it recorded around it.</summary>
/// <param name="events">The events since the failure.</param>
/// <param name="oldTerm">The Raft term of the failed coordinator.</param>
internal sealed class RecordedStates(IEnumerable<MemberEvent> events, long oldTerm)
{
    private const long Millisecond = 1_000_000;

    /// <summary>A heartbeat that was already on its way resets a timer just after the failure.</summary>
    private const long LastHeartbeatDelay = 100 * Millisecond;

    private readonly ILookup<string, MemberEvent> _states = events.Where(step => step.Step == RaftStep.State).ToLookup(step => step.Member);

    /// <summary>Returns the member with its timer and log. A failed member records nothing, and a coordinator has no timer.</summary>
    public Node Complete(Node node, MemberEvent step)
    {
        if (node.Fault is not null)
        {
            return node;
        }

        var previous = _states[node.Name].LastOrDefault(state => state.At <= step.At);
        var next = _states[node.Name].FirstOrDefault(state => state.At > step.At);

        // Only a coordinator appends entries, so a later record also holds for this moment unless it has a successor's entry.
        var log = previous ?? (next?.Number("LastTerm") <= oldTerm ? next : null);
        var timer = ExpiredTimer(node.Name, step) ?? TimerAt(step.At, previous, next);
        return node with
        {
            Timer = node.Role == "coordinator" ? null : timer,
            Log = log is null ? null : new LastEntry(log.Number("LastIndex"), log.Number("LastTerm")),
        };
    }

    /// <summary>
    /// Returns the timer whose expiry began the member's first campaign in this step, or null. The recorded states may show the next
    /// timer, because a vote or a heartbeat can reset it before the campaign is logged.
    /// </summary>
    private static ElectionTimer? ExpiredTimer(string member, MemberEvent step)
    {
        if (step.Member != member || step.Step != RaftStep.CampaignBegan || step["Trigger"] != "Timeout" || step.Number("Attempt") > 1)
        {
            return null;
        }

        return new ElectionTimer(RemainingMs: 0, step.Number("DelayMs"));
    }

    /// <summary>Heartbeats reset a timer without a record, so the next record decides if its timer was already running.</summary>
    private static ElectionTimer? TimerAt(long at, MemberEvent? previous, MemberEvent? next)
    {
        // Recorded durations are whole milliseconds.
        var tolerance = previous is null ? LastHeartbeatDelay : -Millisecond;
        var state = next is not null && DeadlineOf(next) - (next.Number("TimeoutMs") * Millisecond) <= at + tolerance ? next : previous;
        if (state is null)
        {
            return null;
        }

        var timeout = state.Number("TimeoutMs");
        return new ElectionTimer(Math.Clamp((DeadlineOf(state) - at) / Millisecond, 0, timeout), timeout);
    }

    private static long DeadlineOf(MemberEvent state) => state.At + (state.Number("RemainingMs") * Millisecond);
}
