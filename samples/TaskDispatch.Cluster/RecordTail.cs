using TaskDispatch.Records;

namespace TaskDispatch.Cluster;

/// <summary>Follows the members' records while they are written. Not thread-safe.</summary>
public sealed class RecordTail(string directory) : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    private readonly RecordFollower _records = new(directory);
    private readonly List<RecordLine> _lines = [];
    private readonly PeriodicTimer _timer = new(PollInterval);

    /// <summary>All lines read so far, in the order in which they were read.</summary>
    public IReadOnlyList<RecordLine> Lines => _lines;

    /// <summary>The line that started the highest term, or null.</summary>
    public RecordLine? Leadership => _lines.Where(line => line.Kind == RecordKind.LeadershipBegan).MaxBy(line => line.Term);

    /// <summary>Waits for a matching line at index <paramref name="from"/> or later. Returns null on timeout.</summary>
    public async Task<RecordLine?> WaitForAsync(Func<RecordLine, bool> predicate, int from, TimeSpan timeout)
    {
        var deadline = BootClock.NowNanoseconds + (timeout.TotalMilliseconds * 1e6);
        do
        {
            Read();
            if (_lines.Skip(from).FirstOrDefault(predicate) is { } found)
            {
                return found;
            }
        }
        while (await _timer.WaitForNextTickAsync() && BootClock.NowNanoseconds < deadline);

        return null;
    }

    /// <summary>Reads the lines written since the last call.</summary>
    public void Read() => _lines.AddRange(_records.ReadNew());

    public void Dispose() => _timer.Dispose();
}
