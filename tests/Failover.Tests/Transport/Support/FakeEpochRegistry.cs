using System.Collections.Concurrent;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Says what a test likes, and keeps what it hears.</summary>
internal sealed class FakeEpochRegistry : IEpochRegistry
{
    public EpochExchange Says { get; set; }

    public bool IsOutdated { get; set; }

    public ConcurrentQueue<(string Member, EpochExchange Epochs)> Heard { get; } = [];

    /// <summary>Recognises everybody unless a test sets this.</summary>
    public SenderCheck? Senders { get; set; }

    public ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken) =>
        Senders?.CheckSenderAsync(sender, wait, cancellationToken) ?? new(SenderCheckResult.Verified);

    /// <summary>How often it was asked what to say, which is once for each connection that is made or answered.</summary>
    public int Asked { get; private set; }

    public EpochExchange For(string member)
    {
        Asked++;
        return Says;
    }

    public EpochVerdict Receive(string member, EpochExchange marks)
    {
        Heard.Enqueue((member, marks));
        return IsOutdated ? EpochVerdict.Outdated : EpochVerdict.Accepted;
    }
}
