namespace Failover.AspNetCore.Clients;

/// <summary>
/// Ends an attempt that nothing else would end: one that gets no connection, or gets no response while this member cannot learn whether
/// the leader was replaced.
/// </summary>
internal sealed class AttemptDeadline : IDisposable
{
    /// <summary>Even the last attempt, or the only one with a <c>MaxWait</c> of zero, needs time to connect.</summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

#pragma warning disable CA2213 // A late timer callback may still cancel it, and it holds no timer.
    private readonly CancellationTokenSource _expired = new();
#pragma warning restore CA2213
    private readonly ITimer _timer;

    /// <param name="remaining">What is left of <paramref name="maxWait"/> for connecting.</param>
    /// <param name="maxWait">How long the attempt may continue after it was last supervised.</param>
    /// <param name="isSupervised">Whether the request was sent and this member would learn of a new leader.</param>
    /// <param name="time">The clock.</param>
    public AttemptDeadline(TimeSpan remaining, TimeSpan maxWait, Func<bool> isSupervised, TimeProvider time)
    {
        var (since, timeout) = (time.GetTimestamp(), remaining);
        _timer = time.CreateTimer(
            _ =>
            {
                if (isSupervised())
                {
                    since = time.GetTimestamp();
                    timeout = maxWait;
                    return;
                }

                var elapsed = time.GetElapsedTime(since);
                if (elapsed >= timeout && elapsed >= MinTimeout)
                {
                    _expired.Cancel();
                }
            },
            null,
            CheckInterval,
            CheckInterval);
    }

    public CancellationToken Token => _expired.Token;

    public void Dispose() => _timer.Dispose();
}
