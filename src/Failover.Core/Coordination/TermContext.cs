using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>What the parts of a coordinator share in one Raft term: what they decide on, and where they put what is to be done.</summary>
internal sealed class TermContext(
    CoordinatorSettings settings, LinkTable links, Outbox outbox, long raftTerm, ClusterState state, TimeSpan now)
{
    private readonly long _generation = state.Generation;

    public CoordinatorSettings Settings { get; } = settings;

    public LinkTable Links { get; } = links;

    public long RaftTerm { get; } = raftTerm;

    /// <summary>Since when this member coordinates.</summary>
    public TimeSpan Since { get; } = now;

    /// <summary>The time of the input that is being taken.</summary>
    public TimeSpan Now { get; set; } = now;

    /// <inheritdoc cref="Coordinator.UnreadSince" />
    public TimeSpan? UnreadSince { get; set; }

    /// <summary>The state with every entry that was applied here.</summary>
    public ClusterState State { get; set; } = state;

    /// <summary>Whether the members that elected this coordinator no longer are those that vote. Then it decides nothing more.</summary>
    public bool IsOver => State.Generation != _generation;

    /// <summary>When something is due that does not depend on an input; null for never.</summary>
    public TimeSpan? WakeAt { get; private set; }

    /// <summary>The names of the members that vote.</summary>
    public IReadOnlyCollection<string> Voters => State.VotersOr(Settings.Members);

    /// <summary>The sessions that the log has as open, by member.</summary>
    public IEnumerable<SessionState> OpenSessions =>
        State.Members.Values.Where(member => member.Session is not null).Select(member => member.Session!);

    /// <summary>Wants to look again at that time, or before.</summary>
    public void Wake(TimeSpan at) => WakeAt = WakeAt is { } earlier && earlier < at ? earlier : at;

    /// <summary>Forgets all such times: who still waits says so again.</summary>
    public void ResetWake() => WakeAt = null;

    /// <summary>A number that is greater than all before: it tells what came first.</summary>
    public long NextId() => outbox.NextId();

    public void Output(CoordinatorOutput output) => outbox.Add(output);

    public void Send(Link link, SessionMessage message) => Output(new CoordinatorOutput.Send(link.Channel, message));
}
