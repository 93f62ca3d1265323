using Failover.Raft;

namespace Failover.Simulation.Model;

/// <summary>An entry of the modelled Raft log. The one with which a leadership begins has no payload.</summary>
internal sealed record RaftEntry(long Term, byte[]? Payload)
{
    public static RaftEntry Of(SentEntry sent) => new(sent.Term, sent.Content.IsEmpty ? null : sent.Content.ToArray());

    public SentEntry ToSent() => new(Term, Payload);
}
