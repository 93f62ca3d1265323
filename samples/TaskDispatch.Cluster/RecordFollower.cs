using TaskDispatch.Records;

namespace TaskDispatch.Cluster;

/// <summary>Reads the members' records incrementally while they are being written. Not thread-safe.</summary>
public sealed class RecordFollower(string directory)
{
    private readonly Dictionary<string, long> _read = [];

    /// <summary>Returns the lines written since the last call, ordered by time.</summary>
    public IReadOnlyList<RecordLine> ReadNew()
    {
        List<RecordLine> lines = [];
        foreach (var path in Directory.EnumerateFiles(directory, "*.jsonl"))
        {
            var position = _read.GetValueOrDefault(path);
            lines.AddRange(MemberRecordReader.ReadFile(path, ref position));
            _read[path] = position;
        }

        return [.. lines.OrderBy(line => line.AtNanoseconds)];
    }
}
