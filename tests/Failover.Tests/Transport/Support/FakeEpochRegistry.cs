using System.Collections.Concurrent;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Returns the epochs that a test sets, and records those that it receives.</summary>
internal sealed class FakeEpochRegistry : IEpochRegistry
{
    public EpochExchange Outgoing { get; set; }

    public bool IsOutdated { get; set; }

    public ConcurrentQueue<(string Member, EpochExchange Epochs)> Received { get; } = [];

    /// <summary>Accepts every sender unless a test sets this.</summary>
    public SenderCheck? Senders { get; set; }

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) =>
        Senders?.CheckSenderAsync(sender, wait, cancellationToken) ?? new(SenderCheckResult.Verified);

    /// <summary>How often epochs were requested, which is once for each outgoing or accepted connection.</summary>
    public int RequestCount { get; private set; }

    public EpochExchange For(string member)
    {
        RequestCount++;
        return Outgoing;
    }

    public EpochVerdict Receive(string member, EpochExchange epochs)
    {
        Received.Enqueue((member, epochs));
        return IsOutdated ? EpochVerdict.Outdated : EpochVerdict.Accepted;
    }
}
