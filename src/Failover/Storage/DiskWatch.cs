using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Storage;

/// <summary>
/// Detects a disk on which writes neither complete nor fail, such as a network volume whose server is down. It monitors the member's
/// writes, and probes the disk when there are none.
/// </summary>
internal sealed class DiskWatch(string directory, TimeProvider timeProvider, ILogger logger) : IAsyncDisposable
{
    /// <summary>The number of checks without a write before the disk is probed. Each probe wakes the disk and causes wear.</summary>
    public const int CalmLooks = 5;

    /// <summary>The write timeout, slightly less than the interval between checks.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(0.9);

    private static readonly TimeSpan DisposalTimeout = TimeSpan.FromSeconds(1);

    private string _disk = Volume.Describe(directory);
    private Task _trying = Task.CompletedTask;
    private int _underWay;
    private int _finished;
    private int _finishedBefore;
    private int _quietLooks;
    private long? _foundAt;
    private volatile Hang? _hang;

    /// <summary>The disk's problem as a sentence fragment, or null while it is healthy. Safe to read from any thread.</summary>
    public string? Problem => _hang is { } hang ? $"its disk ({_disk}) has not finished a write for {SecondsOf(hang):0} s" : null;

    /// <summary>The disk probe. Tests replace it.</summary>
    internal Action<string> Try { get; init; } = TryDisk;

    /// <summary>Monitors a write until the result is disposed, whether the write succeeds or fails. Thread-safe.</summary>
    public WatchedWrite Begin()
    {
        Interlocked.Increment(ref _underWay);
        return new WatchedWrite(this);
    }

    /// <summary>
    /// Logs a warning if no pending write has completed since the last check. Call this every second, never concurrently.
    /// </summary>
    /// <param name="isAlone">Whether this member has no session. The disk may be the cause, so it is then probed at every check.</param>
    public void Look(bool isAlone)
    {
        var finished = Volatile.Read(ref _finished);
        if (finished != _finishedBefore)
        {
            _finishedBefore = finished;
            _quietLooks = 0;
            _foundAt = null;
            if (_hang is { } over)
            {
                _hang = null;
                logger.DiskAnswers(directory, _disk, SecondsOf(over));
            }
        }
        else if (Volatile.Read(ref _underWay) > 0)
        {
            // At the first check, the write may have only just begun.
            if (_foundAt is not { } foundAt)
            {
                _foundAt = timeProvider.GetTimestamp();
            }
            else if (_hang is null && timeProvider.GetElapsedTime(foundAt) >= Limit)
            {
                _hang = new Hang(foundAt);
                logger.DiskHangs(directory, _disk, SecondsOf(_hang));
            }
        }
        else if (++_quietLooks >= (isAlone ? 1 : CalmLooks) && _trying.IsCompleted)
        {
            _trying = Task.Run(TryAsWatched);
        }
    }

    /// <summary>Waits briefly for a pending probe, so that the directory can be deleted.</summary>
    public async ValueTask DisposeAsync() =>
        await _trying.WaitAsync(DisposalTimeout, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static void TryDisk(string directory)
    {
        // Until the member record exists, another directory may still be moved to this path.
        if (File.Exists(Path.Combine(directory, "member")))
        {
            var path = Path.Combine(directory, "disk-test");
            using var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write);
            RandomAccess.Write(file, "?"u8, 0);
            DiskFlush.File(file, path);
        }
    }

    private void TryAsWatched()
    {
        using var write = Begin();
        try
        {
            Try(directory);
            _disk = Volume.Describe(Volume.Follow(directory));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The disk is responsive. The next real write reports the error.
        }
    }

    private double SecondsOf(Hang hang) => timeProvider.GetElapsedTime(hang.Since).TotalSeconds;

    /// <summary>A pending write.</summary>
    internal readonly struct WatchedWrite(DiskWatch watch) : IDisposable
    {
        public void Dispose()
        {
            Interlocked.Increment(ref watch._finished);
            Interlocked.Decrement(ref watch._underWay);
        }
    }

    private sealed record Hang(long Since);
}
