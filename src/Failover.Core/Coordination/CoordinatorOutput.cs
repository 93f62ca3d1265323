using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>What the coordinator wants done. The driver does it in this order.</summary>
internal abstract record CoordinatorOutput
{
    private CoordinatorOutput()
    {
    }

    /// <summary>Append these commands as one entry in that Raft term, and say how it went.</summary>
    public sealed record Propose(long Proposal, long RaftTerm, ImmutableArray<Command> Commands) : CoordinatorOutput;

    /// <summary>Prove with a round of Raft that this member leads in that Raft term, and say whether it does (rule 2).</summary>
    /// <param name="Id">The number of the question.</param>
    /// <param name="RaftTerm">The Raft term.</param>
    /// <param name="IsUrgent">Whether the round is to begin now; otherwise the next heartbeat is one.</param>
    public sealed record RaftRoundTrip(long Id, long RaftTerm, bool IsUrgent) : CoordinatorOutput;

    /// <summary>Dial a member, and say what it answers.</summary>
    /// <param name="Id">The number of the question.</param>
    /// <param name="Member">Whom to dial.</param>
    /// <param name="EndPoint">Where: this very IP address and port (rule 6), or null for the member's configured address (rule 4).</param>
    public sealed record Probe(long Id, string Member, string? EndPoint = null) : CoordinatorOutput;

    /// <summary>Probe members at the addresses that a membership change would record, and report a finding for each.</summary>
    /// <param name="Id">Identifies the request.</param>
    /// <param name="Addresses">The address of every member of the next voter set.</param>
    /// <param name="Members">The members to probe.</param>
    public sealed record ProbeAddresses(long Id, ImmutableSortedDictionary<string, string> Addresses, ImmutableArray<string> Members)
        : CoordinatorOutput;

    /// <summary>Hold an idle connection to a process, there and nowhere else, and say each time when it ends (rule 6).</summary>
    public sealed record Watch(ProcessAddress Process) : CoordinatorOutput;

    /// <summary>Hold that connection no longer.</summary>
    public sealed record Unwatch(ProcessAddress Process) : CoordinatorOutput;

    /// <summary>Send a message on a channel.</summary>
    public sealed record Send(int Channel, SessionMessage Message) : CoordinatorOutput;

    /// <summary>Give up the leadership of Raft, if it is still that of this Raft term.</summary>
    public sealed record StepDown(long RaftTerm) : CoordinatorOutput;

    /// <summary>Ask the application's policy of that name, and say what it decides or why it did not.</summary>
    public sealed record Consult(long Id, string Policy, PromotionContext Context) : CoordinatorOutput;

    public sealed record CloseChannel(int Channel, string Reason) : CoordinatorOutput;
}
