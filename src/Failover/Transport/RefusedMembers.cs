using System.Collections.Concurrent;

namespace Failover.Transport;

/// <summary>
/// Backs off from members that have rejected this one. A mismatched certificate, voter set or name persists until an operator fixes it, and
/// Raft and the session would otherwise reconnect about 20 times per second. Thread-safe.
/// </summary>
/// <remarks>
/// The first rejection causes no delay, because it can result from a restart. Probes are never delayed, because crash detection depends on
/// them.
/// </remarks>
internal sealed class RefusedMembers(TimeProvider timeProvider)
{
    public static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan FirstDelay = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<(string Member, StreamKind Kind), Refusal> _refusals = new();

    /// <summary>Returns the last rejection while its backoff is in effect; otherwise null.</summary>
    public HandshakeException? FindReason(string member, StreamKind kind) =>
        _refusals.TryGetValue((member, kind), out var refusal) && timeProvider.GetElapsedTime(refusal.At) < refusal.Delay
            ? new HandshakeException(refusal.Reason.Message, refusal.Reason.Code)
            : null;

    /// <summary>Records a failed handshake. Transient failures are ignored.</summary>
    public void Add(string member, StreamKind kind, HandshakeException reason)
    {
        if (kind == StreamKind.Probe || reason.Code is null or ResponseCode.Accepted or ResponseCode.NotServing)
        {
            return;
        }

        var now = timeProvider.GetTimestamp();
        _refusals.AddOrUpdate(
            (member, kind),
            _ => new Refusal(reason, now, TimeSpan.Zero),
            (_, before) => new Refusal(reason, now, before.Delay == TimeSpan.Zero ? FirstDelay : Shorter(2 * before.Delay, MaxDelay)));
    }

    /// <summary>
    /// Clears the backoff after a successful handshake with the member, which may have restarted with a fixed configuration.
    /// </summary>
    public void Forget(string member)
    {
        foreach (var kind in (ReadOnlySpan<StreamKind>)[StreamKind.Raft, StreamKind.Session, StreamKind.State, StreamKind.Idle])
        {
            _refusals.TryRemove((member, kind), out _);
        }
    }

    /// <summary>Clears the backoff for one kind of stream after the member has accepted it.</summary>
    public void Forget(string member, StreamKind kind) => _refusals.TryRemove((member, kind), out _);

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private readonly record struct Refusal(HandshakeException Reason, long At, TimeSpan Delay);
}
