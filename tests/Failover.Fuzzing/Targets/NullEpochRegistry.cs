using Failover.Transport;

namespace Failover.Fuzzing.Targets;

/// <summary>An epoch registry that stores nothing and accepts every peer.</summary>
internal sealed class NullEpochRegistry : IEpochRegistry
{
    /// <summary>Without a bootstrap state, a new member would wait for it and reject every Raft channel.</summary>
    public EpochExchange For(string member) => default(EpochExchange) with { Bootstrap = new BootstrapReport(BootstrapState.Complete) };

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) => new(SenderCheckResult.Verified);

    public EpochVerdict Receive(string member, EpochExchange epochs) => EpochVerdict.Accepted;
}
