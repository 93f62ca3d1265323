using Microsoft.Extensions.Logging;

namespace Failover.Consensus;

/// <summary>
/// Notices a disk that neither finishes a write nor refuses it, as a network volume does whose server is away. What the member writes is
/// watched, and where it writes nothing, the disk is tried.
/// </summary>
/// <param name="directory">The data directory. It need not exist yet.</param>
/// <param name="timeProvider">Measures for how long.</param>
/// <param name="logger">Takes event ids 4020 and 4021.</param>
internal sealed class DiskWatch(string directory, TimeProvider timeProvider, ILogger logger) : IAsyncDisposable
{
    /// <summary>After how many looks without a write the disk is tried. Each try wakes the disk, and wears it.</summary>
    public const int CalmLooks = 5;

    /// <summary>How long a write may take: a little less than the time between two looks.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(0.9);

    private static readonly TimeSpan DisposalPatience = TimeSpan.FromSeconds(1);

    private string _disk = Volume.Describe(directory);
    private Task _trying = Task.CompletedTask;
    private int _underWay;
    private int _finished;
    private int _finishedBefore;
    private int _quietLooks;
    private long? _foundAt;
    private volatile Hang? _hang;

    /// <summary>What is wrong with the disk, as part of a sentence; null while it works. Safe to read from any thread.</summary>
    public string? Problem => _hang is { } hang ? $"its disk ({_disk}) has not finished a write for {SecondsOf(hang):0} s" : null;

    /// <summary>Replaces the try of the disk in tests.</summary>
    internal Action<string> Try { get; init; } = TryDisk;

    /// <summary>Watches a write until the result is disposed of, whether it succeeds or fails. Safe to call from any thread.</summary>
    public WatchedWrite Begin()
    {
        Interlocked.Increment(ref _underWay);
        return new WatchedWrite(this);
    }

    /// <summary>Looks, and warns of a disk that finished nothing since the last look. To be called every second, never twice at once.</summary>
    /// <param name="isAlone">Whether this member has no session: then the disk may be the reason, and is tried at each look.</param>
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
            // The first look finds a write that may have begun a moment ago.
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

    /// <summary>Waits a moment for a try that is under way, so that the directory can be deleted.</summary>
    public async ValueTask DisposeAsync() =>
        await _trying.WaitAsync(DisposalPatience, TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static void TryDisk(string directory)
    {
        // Before there is a member record the directory may still be moved here from elsewhere.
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
            // It answers. Whoever needs to write reports what is wrong.
        }
    }

    private double SecondsOf(Hang hang) => timeProvider.GetElapsedTime(hang.Since).TotalSeconds;

    /// <summary>A write that has begun.</summary>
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
