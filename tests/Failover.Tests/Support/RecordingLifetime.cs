using Microsoft.Extensions.Hosting;

namespace Failover.Tests;

internal sealed class RecordingLifetime : IHostApplicationLifetime, IDisposable
{
    private readonly CancellationTokenSource _signalled = new();
    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task StopRequested => _stopping.Task;

    public CancellationToken ApplicationStarted => CancellationToken.None;

    public CancellationToken ApplicationStopping => _signalled.Token;

    public CancellationToken ApplicationStopped => CancellationToken.None;

    public void StopApplication() => _stopping.TrySetResult();

    /// <summary>Begins the host's stop, as SIGTERM does.</summary>
    public void Signal() => _signalled.Cancel();

    public void Dispose() => _signalled.Dispose();
}
