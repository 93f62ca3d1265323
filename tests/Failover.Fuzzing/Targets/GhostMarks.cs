using Failover.Transport;

namespace Failover.Fuzzing.Targets;

/// <summary>The marks of a member that remembers nothing and believes everybody.</summary>
internal sealed class GhostMarks : IMarkBook
{
    /// <summary>Without a bootstrap state, a new member would wait for it and reject every Raft channel.</summary>
    public Marks For(string member) => default(Marks) with { Founding = new FoundingReport(FoundingState.Settled) };

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) => new(SenderCheckResult.Itself);

    public MarksVerdict Hear(string member, Marks marks) => MarksVerdict.Fits;
}
