namespace Failover.Diagnostics;

/// <summary>
/// The token of one call to the application. It keeps the token's callbacks off the cancelling thread: an exception there would end the
/// process on a timer, and interrupt the host's shutdown on a stop.
/// </summary>
internal sealed class CallTimeout : IDisposable
{
#pragma warning disable CA2213 // Its callbacks may still be running, and it holds no timer itself.
    private readonly CancellationTokenSource _source = new();
#pragma warning restore CA2213
    private readonly ITimer _timer;
    private readonly CancellationTokenRegistration _stopping;

    public CallTimeout(TimeSpan timeout, TimeProvider time, CancellationToken stopping)
    {
        _timer = time.CreateTimer(Cancel, null, timeout, Timeout.InfiniteTimeSpan);
        _stopping = stopping.UnsafeRegister(Cancel, null);
    }

    /// <summary>Cancelled when the timeout elapses, or the caller is stopping.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>Cancels the token without waiting for its callbacks.</summary>
    public void Cancel() => _ = CancelAsync();

    public void Dispose()
    {
        _timer.Dispose();
        _stopping.Dispose();
    }

    private void Cancel(object? state) => Cancel();

    /// <summary>Discards the exceptions of the callbacks, because the caller reports the outcome of the call.</summary>
    private async Task CancelAsync() => await _source.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
