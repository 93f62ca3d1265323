using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Storage;

/// <summary>
/// Detects a disk on which writes neither complete nor fail, such as a network volume whose server is down. It monitors the member's
/// writes, and probes the disk when there are none, or when they are late.
/// </summary>
internal sealed class DiskWatch(string directory, TimeProvider timeProvider, ILogger logger) : IAsyncDisposable
{
    /// <summary>The number of checks without a write before the disk is probed. Each probe wakes the disk and causes wear.</summary>
    public const int IdleChecks = 5;

    /// <summary>The write timeout, slightly less than the interval between checks.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(0.9);

    /// <summary>A probe that took longer spanned a hang, and must not delay the reaction to the next one.</summary>
    private static readonly TimeSpan MaxSlowFlush = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan DisposalTimeout = TimeSpan.FromSeconds(1);

    private string _disk = Volume.Describe(directory);
    private Task _probing = Task.CompletedTask;
    private int _pending;
    private int _finished;
    private int _finishedAtLastCheck;
    private int _idleChecks;
    private long? _pendingSince;
    private long _logFlushedAt;
    private long _slowFlushTicks;
    private volatile Hang? _hang;

    /// <summary>The disk's problem as a sentence fragment, or null while it is healthy. Safe to read from any thread.</summary>
    public string? Problem => _hang is { } hang ? $"its disk ({_disk}) has not finished a write for {SecondsOf(hang):0} s" : null;

    /// <summary>The flush time. Every recorded write and every probe updates it, so it is never more than seconds old.</summary>
    public FlushTimer Flushes { get; init; } = new(TimeProvider.System);

    /// <summary>
    /// How long the latest completed probe took if the disk is slow. Zero if the disk is fast, or hangs after it was fast. Thread-safe.
    /// </summary>
    public TimeSpan SlowFlush => new(Volatile.Read(ref _slowFlushTicks));

    /// <summary>The disk probe. Tests replace it.</summary>
    internal Action<string> Probe { get; init; } = WriteProbeFile;

    /// <summary>Monitors a write until the result is disposed, whether the write succeeds or fails. Thread-safe.</summary>
    public WatchedWrite Begin()
    {
        Interlocked.Increment(ref _pending);
        return new WatchedWrite(this);
    }

    /// <summary>Runs, monitors and times a write that needs one flush.</summary>
    public async ValueTask WriteAsync(Action write)
    {
        using var watched = Begin();
        await DiskThreads.RunAsync(() => Flushes.Measure(write)).ConfigureAwait(false);
    }

    /// <summary>Records that DotNext has flushed the log, which it does on the thread pool.</summary>
    public void OnLogFlushed() => Volatile.Write(ref _logFlushedAt, timeProvider.GetTimestamp());

    /// <summary>Whether a write is pending, or the log was flushed within the period. Thread-safe.</summary>
    public bool WasBusyWithin(TimeSpan period)
    {
        if (Volatile.Read(ref _pending) > 0)
        {
            return true;
        }

        var flushedAt = Volatile.Read(ref _logFlushedAt);
        return flushedAt != 0 && timeProvider.GetElapsedTime(flushedAt) < period;
    }

    /// <summary>
    /// Logs a warning if no pending write has completed since the last check. Call this every second, never concurrently.
    /// </summary>
    /// <param name="isAlone">Whether this member has no session. The disk may be the cause, so it is then probed at every check.</param>
    public void Check(bool isAlone)
    {
        var finished = Volatile.Read(ref _finished);
        if (finished != _finishedAtLastCheck)
        {
            _finishedAtLastCheck = finished;
            _idleChecks = 0;
            _pendingSince = null;
            if (_hang is { } over)
            {
                _hang = null;
                logger.DiskAnswers(directory, _disk, SecondsOf(over));
            }
        }
        else if (Volatile.Read(ref _pending) > 0)
        {
            // At the first check, the write may have only just begun.
            if (_pendingSince is not { } pendingSince)
            {
                _pendingSince = timeProvider.GetTimestamp();
            }
            else if (_hang is null && timeProvider.GetElapsedTime(pendingSince) >= WriteTimeout)
            {
                _hang = new Hang(pendingSince);
                logger.DiskHangs(directory, _disk, SecondsOf(_hang));
            }
        }
        else if (++_idleChecks >= (isAlone ? 1 : IdleChecks) && _probing.IsCompleted)
        {
            _probing = DiskThreads.RunAsync(RunProbe);
        }

        // A write to the log takes several flushes, so it would show too late that the disk is only slow.
        if ((_hang is not null || SlowFlush > TimeSpan.Zero) && _probing.IsCompleted)
        {
            _probing = DiskThreads.RunAsync(RunUnmonitoredProbe);
        }
    }

    /// <summary>Waits briefly for a pending probe, so that the directory can be deleted.</summary>
    public async ValueTask DisposeAsync() =>
        await _probing.WaitAsync(DisposalTimeout, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static void WriteProbeFile(string directory)
    {
        // Until it has a member record or a later voter set, another directory may still be moved to this path.
        var files = new DirectoryFiles(directory);
        if (File.Exists(files.Record) || File.Exists(files.Voters))
        {
            var path = Path.Combine(directory, "disk-test");
            using var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write);
            RandomAccess.Write(file, "?"u8, 0);
            DiskFlush.File(file, path);
        }
    }

    private void RunProbe()
    {
        using var write = Begin();
        try
        {
            Flushes.Measure(TimeProbe);
            _disk = Volume.Describe(Volume.Follow(directory));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The disk is responsive. The next real write reports the error.
        }
    }

    /// <summary>Not monitored, because it must not end the hang of another write.</summary>
    private void RunUnmonitoredProbe()
    {
        try
        {
            TimeProbe();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A real write reports the error.
        }
    }

    private void TimeProbe()
    {
        var began = timeProvider.GetTimestamp();
        try
        {
            Probe(directory);
        }
        finally
        {
            var duration = timeProvider.GetElapsedTime(began);
            Volatile.Write(ref _slowFlushTicks, duration >= WriteTimeout && duration < MaxSlowFlush ? duration.Ticks : 0);
        }
    }

    private double SecondsOf(Hang hang) => timeProvider.GetElapsedTime(hang.Since).TotalSeconds;

    /// <summary>A pending write.</summary>
    internal readonly struct WatchedWrite(DiskWatch watch) : IDisposable
    {
        public void Dispose()
        {
            Interlocked.Increment(ref watch._finished);
            Interlocked.Decrement(ref watch._pending);
        }
    }

    private sealed record Hang(long Since);
}
