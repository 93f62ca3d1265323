using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>The inputs and the outbox that the coordinator's components share during one Raft term.</summary>
internal sealed class TermContext(
    CoordinatorSettings settings, LinkTable links, Outbox outbox, long raftTerm, ClusterState state, TimeSpan now)
{
    private readonly long _generation = state.Generation;

    public CoordinatorSettings Settings { get; } = settings;

    public LinkTable Links { get; } = links;

    public long RaftTerm { get; } = raftTerm;

    /// <summary>When this member became the coordinator.</summary>
    public TimeSpan Since { get; } = now;

    /// <summary>The time of the input being processed.</summary>
    public TimeSpan Now { get; set; } = now;

    /// <inheritdoc cref="Coordinator.UnreadSince" />
    public TimeSpan? UnreadSince { get; set; }

    /// <summary>The state after all locally applied entries.</summary>
    public ClusterState State { get; set; } = state;

    /// <summary>Whether the voter set has changed since this coordinator was elected. If so, it makes no more decisions.</summary>
    public bool IsSuperseded => State.Generation != _generation;

    /// <summary>The next scheduled wake-up, or null if there is none.</summary>
    public TimeSpan? WakeAt { get; private set; }

    public IReadOnlyCollection<string> Voters => State.VotersOr(Settings.Members);

    /// <summary>The sessions that are open in the log, ordered by member.</summary>
    public IEnumerable<SessionState> OpenSessions =>
        State.Members.Values.Where(member => member.Session is not null).Select(member => member.Session!);

    /// <summary>Schedules a wake-up no later than the given time.</summary>
    public void Wake(TimeSpan at) => WakeAt = WakeAt is { } earlier && earlier < at ? earlier : at;

    /// <summary>Clears the wake-up time. Components that are still waiting must schedule it again.</summary>
    public void ResetWake() => WakeAt = null;

    /// <summary>Returns an increasing id, which also orders events.</summary>
    public long NextId() => outbox.NextId();

    public void Output(CoordinatorOutput output) => outbox.Add(output);

    public void Send(Link link, SessionMessage message) => Output(new CoordinatorOutput.Send(link.Channel, message));
}
