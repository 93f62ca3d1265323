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
internal sealed class RejectionBackoff(TimeProvider timeProvider)
{
    public static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan FirstDelay = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<(string Member, StreamKind Kind), Rejection> _rejections = new();

    /// <summary>Returns the last rejection while its backoff is in effect; otherwise null.</summary>
    public HandshakeException? FindReason(string member, StreamKind kind) =>
        _rejections.TryGetValue((member, kind), out var rejection) && timeProvider.GetElapsedTime(rejection.At) < rejection.Delay
            ? new HandshakeException(rejection.Reason.Message, rejection.Reason.Code)
            : null;

    /// <summary>Records a failed handshake. Transient failures are ignored.</summary>
    public void Add(string member, StreamKind kind, HandshakeException reason)
    {
        if (kind == StreamKind.Probe || reason.Code is null or ResponseCode.Accepted or ResponseCode.NotServing)
        {
            return;
        }

        var now = timeProvider.GetTimestamp();
        _rejections.AddOrUpdate(
            (member, kind),
            _ => new Rejection(reason, now, TimeSpan.Zero),
            (_, before) => new Rejection(reason, now, before.Delay == TimeSpan.Zero ? FirstDelay : Min(2 * before.Delay, MaxDelay)));
    }

    /// <summary>
    /// Clears the backoff after a successful handshake with the member, which may have restarted with a fixed configuration.
    /// </summary>
    public void Forget(string member)
    {
        foreach (var kind in (ReadOnlySpan<StreamKind>)[StreamKind.Raft, StreamKind.Session, StreamKind.State, StreamKind.Idle])
        {
            _rejections.TryRemove((member, kind), out _);
        }
    }

    /// <summary>Clears the backoff for one kind of stream after the member has accepted it.</summary>
    public void Forget(string member, StreamKind kind) => _rejections.TryRemove((member, kind), out _);

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private readonly record struct Rejection(HandshakeException Reason, long At, TimeSpan Delay);
}
