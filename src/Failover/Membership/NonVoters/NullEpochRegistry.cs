using Failover.Transport;

namespace Failover.Membership;

/// <summary>A non-voting member persists no Raft state, so it needs no rollback detection.</summary>
internal sealed class NullEpochRegistry : IEpochRegistry
{
    public EpochExchange For(string member) => default;

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) =>
        new(SenderCheckResult.Unknown);

    public EpochVerdict Receive(string member, EpochExchange epochs) => EpochVerdict.Accepted;
}
