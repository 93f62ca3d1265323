using System.Collections.Immutable;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>An action that the coordinator requests. The driver executes the actions in order.</summary>
internal abstract record CoordinatorOutput
{
    private CoordinatorOutput()
    {
    }

    /// <summary>Append the commands as one entry in the given Raft term, and report the result.</summary>
    public sealed record Propose(long Proposal, long RaftTerm, ImmutableArray<Command> Commands) : CoordinatorOutput;

    /// <summary>
    /// Verify with a Raft round trip that this member is still the leader in the Raft term, and report the result (rule 2).
    /// </summary>
    /// <param name="Id">Identifies the request.</param>
    /// <param name="RaftTerm">The Raft term to verify.</param>
    /// <param name="IsUrgent">Whether to start the round trip now instead of using the next heartbeat.</param>
    public sealed record RaftRoundTrip(long Id, long RaftTerm, bool IsUrgent) : CoordinatorOutput;

    /// <summary>Probe a member and report its response.</summary>
    /// <param name="Id">Identifies the request.</param>
    /// <param name="Member">The member to probe.</param>
    /// <param name="EndPoint">The exact IP address and port (rule 6), or null for the member's configured address (rule 4).</param>
    public sealed record Probe(long Id, string Member, string? EndPoint = null) : CoordinatorOutput;

    /// <summary>Probe members at the addresses that a membership change would record, and report a finding for each.</summary>
    /// <param name="Id">Identifies the request.</param>
    /// <param name="Addresses">The address of every member of the next voter set.</param>
    /// <param name="Members">The members to probe.</param>
    public sealed record ProbeAddresses(long Id, ImmutableSortedDictionary<string, string> Addresses, ImmutableArray<string> Members)
        : CoordinatorOutput;

    /// <summary>Keep an idle connection to a process at exactly this address, and report each time it closes (rule 6).</summary>
    public sealed record Watch(ProcessAddress Process) : CoordinatorOutput;

    /// <summary>Stop watching the process.</summary>
    public sealed record Unwatch(ProcessAddress Process) : CoordinatorOutput;

    /// <summary>Send a message on a channel.</summary>
    public sealed record Send(int Channel, SessionMessage Message) : CoordinatorOutput;

    /// <summary>Step down as Raft leader, if the given Raft term is still current.</summary>
    public sealed record StepDown(long RaftTerm) : CoordinatorOutput;

    /// <summary>Invoke the named custom policy, and report its verdict or failure.</summary>
    public sealed record EvaluatePolicy(long Id, string Policy, PromotionContext Context) : CoordinatorOutput;

    public sealed record CloseChannel(int Channel, string Reason) : CoordinatorOutput;
}
