using System.IO.MemoryMappedFiles;
using Failover.Diagnostics;

namespace Failover.Chaos.Hook;

/// <summary>
/// Integers that a test and a member share in a memory-mapped file, which outlives the member. Thread-safe, because each integer is
/// written by only one side or with atomic operations.
/// </summary>
internal sealed unsafe class MemberControl : IDisposable
{
    /// <summary>The environment variable that holds the path of the file.</summary>
    public const string Variable = "FAILOVER_CHAOS_CONTROL";

    /// <summary>The armed <see cref="FailpointAction"/>.</summary>
    public const int Action = 0;

    /// <summary>The armed <see cref="Failpoint"/>.</summary>
    public const int Step = 1;

    /// <summary>How many more times the failpoint must be reached before it fires.</summary>
    public const int Countdown = 2;

    public const int StallMilliseconds = 3;

    /// <summary>How often a failpoint has fired.</summary>
    public const int Done = 4;

    /// <summary>How long to block the thread pool. The member resets it to 0 when it starts blocking.</summary>
    public const int BlockMilliseconds = 5;

    /// <summary>How often the pool was blocked for the full duration.</summary>
    public const int Blocks = 6;

    /// <summary>The maximum delay between the end of a leadership and the cancellation of its token.</summary>
    public const int LatestTokenMilliseconds = 7;

    /// <summary>The number of observed leadership ends.</summary>
    public const int EndsWatched = 8;

    /// <summary>The number of entries between snapshots, or 0 for the default.</summary>
    public const int EntriesPerSnapshot = 9;

    private const int FirstCount = 16;
    private const int Bytes = 4_096;

    private readonly MemoryMappedFile _file;
    private readonly MemoryMappedViewAccessor _view;
    private readonly int* _numbers;

    private MemberControl(MemoryMappedFile file)
    {
        _file = file;
        _view = file.CreateViewAccessor(0, Bytes);
        byte* start = null;
        _view.SafeMemoryMappedViewHandle.AcquirePointer(ref start);
        _numbers = (int*)start;
    }

    /// <summary>Returns the integer at one of the indexes above.</summary>
    public ref int this[int index] => ref _numbers[index];

    /// <summary>How often a failpoint was reached.</summary>
    public ref int Reached(Failpoint step) => ref _numbers[FirstCount + (int)step];

    /// <summary>Creates the file, filled with zeros.</summary>
    public static MemberControl Create(string path)
    {
        File.WriteAllBytes(path, new byte[Bytes]);
        return Open(path);
    }

    public static MemberControl Open(string path) => new(MemoryMappedFile.CreateFromFile(path, FileMode.Open, mapName: null, Bytes));

    public void Dispose()
    {
        _view.SafeMemoryMappedViewHandle.ReleasePointer();
        _view.Dispose();
        _file.Dispose();
    }
}
