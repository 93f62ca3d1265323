using System.Text.Json;

namespace TaskDispatch.Records;

/// <summary>Reads members' records, even while they are being written.</summary>
public static class MemberRecordReader
{
    /// <summary>All lines of all records in a directory, ordered by time.</summary>
    /// <exception cref="InvalidDataException">A complete line is invalid. The message includes its position.</exception>
    public static IReadOnlyList<RecordLine> ReadDirectory(string directory) =>
        [.. Directory.EnumerateFiles(directory, "*.jsonl").SelectMany(ReadFile).OrderBy(line => line.AtNanoseconds)];

    /// <summary>The lines of one record, in the order in which they were written.</summary>
    /// <exception cref="InvalidDataException">A complete line is invalid. The message includes its position.</exception>
    public static IReadOnlyList<RecordLine> ReadFile(string path)
    {
        var from = 0L;
        return ReadFile(path, ref from);
    }

    /// <summary>The lines of one record that were written since it was last read.</summary>
    /// <param name="path">The path of the record file.</param>
    /// <param name="from">The byte offset to start at, initially 0. It is advanced past the lines that were read.</param>
    /// <exception cref="InvalidDataException">A complete line is invalid. The message includes its position.</exception>
    public static IReadOnlyList<RecordLine> ReadFile(string path, ref long from)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var bytes = new byte[Math.Max(0, file.Length - from)];
        file.Position = from;
        file.ReadExactly(bytes);

        // Ignore bytes after the last line feed. That line is still being written, or its process was killed.
        var complete = bytes.AsSpan(0, bytes.AsSpan().LastIndexOf((byte)'\n') + 1);
        var lines = new List<RecordLine>();
        while (!complete.IsEmpty)
        {
            var length = complete.IndexOf((byte)'\n');
            lines.Add(Parse(complete[..length], path, from));
            complete = complete[(length + 1)..];
            from += length + 1;
        }

        return lines;
    }

    private static RecordLine Parse(ReadOnlySpan<byte> text, string path, long at)
    {
        try
        {
            return JsonSerializer.Deserialize(text, RecordJson.Default.RecordLine)
                ?? throw new InvalidDataException($"{path}, byte {at}: empty.");
        }
        catch (JsonException error)
        {
            throw new InvalidDataException($"{path}, byte {at}: {error.Message}", error);
        }
    }
}
