namespace Failover.Diagnostics;

/// <summary>
/// The timeout of a call to the application. With the timer of a <see cref="CancellationTokenSource"/>, a callback that throws would end
/// the process.
/// </summary>
internal sealed class CallTimeout : IDisposable
{
#pragma warning disable CA2213 // The timer may be cancelling it, and it holds no timer itself.
    private readonly CancellationTokenSource _source = new();
#pragma warning restore CA2213
    private readonly ITimer _timer;

    public CallTimeout(TimeSpan timeout, TimeProvider time) =>
        _timer = time.CreateTimer(_ => Cancel(), null, timeout, Timeout.InfiniteTimeSpan);

    /// <summary>Cancelled when the timeout elapses.</summary>
    public CancellationToken Token => _source.Token;

    public void Dispose() => _timer.Dispose();

    private void Cancel()
    {
        try
        {
            _source.Cancel();
        }
        catch (AggregateException)
        {
            // All callbacks have run, and the caller reports the timeout.
        }
    }
}
