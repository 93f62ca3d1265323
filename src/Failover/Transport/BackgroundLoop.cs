namespace Failover.Transport;

/// <summary>Runs a background task until disposed.</summary>
internal sealed class BackgroundLoop : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _loop;

    /// <param name="run">Started immediately; must complete when its token is cancelled, or earlier.</param>
    public BackgroundLoop(Func<CancellationToken, Task> run) => _loop = run(_stopping.Token);

    /// <summary>Runs a check every second. Calls never overlap, and the check must throw only on cancellation.</summary>
    public static BackgroundLoop EverySecond(Func<CancellationToken, Task> check, TimeProvider timeProvider) => new(async stopping =>
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), timeProvider);
        while (await timer.WaitForNextTickAsync(stopping).ConfigureAwait(false))
        {
            await check(stopping).ConfigureAwait(false);
        }
    });

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }
}
