using Failover.Transport;

namespace Failover.Membership;

/// <summary>A non-voting member persists no Raft state, so it needs no rollback detection.</summary>
internal sealed class NoMarks : IMarkBook
{
    public Marks For(string member) => default;

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) =>
        new(SenderCheckResult.Unknown);

    public MarksVerdict Hear(string member, Marks marks) => MarksVerdict.Fits;
}
