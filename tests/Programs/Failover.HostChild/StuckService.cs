using Microsoft.Win32.SafeHandles;

namespace Failover.HostChild;

/// <summary>Never stops. Fills standard error until writes block, then prints "full" on standard output.</summary>
internal sealed class StuckService : LeaderService
{
    private const int StandardError = 2;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private long _written;

    protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        new Thread(Fill) { IsBackground = true }.Start();
        for (var before = -1L; before != Interlocked.Read(ref _written); await Task.Delay(Pause, TimeProvider.System, CancellationToken.None))
        {
            before = Interlocked.Read(ref _written);
        }

        await Console.Out.WriteLineAsync("full", CancellationToken.None);
        await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, CancellationToken.None);
    }

    private void Fill()
    {
        // Avoid Console's stream, which would also block standard output.
        using var error = new FileStream(new SafeFileHandle(StandardError, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        while (true)
        {
            error.Write("."u8);
            Interlocked.Increment(ref _written);
        }
    }
}
