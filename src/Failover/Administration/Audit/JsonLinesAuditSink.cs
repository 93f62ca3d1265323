using System.Text;
using System.Text.Json;
using Failover.Audit;
using Failover.Raft;
using Failover.Serialization;
using Failover.Storage;

namespace Failover.Administration;

/// <summary>Appends the audit trail to a file, one JSON object per line, and flushes it to disk.</summary>
/// <remarks>
/// A line truncated by a crash is removed at the next start, and its record is written again. Nothing else is ever removed. An editor may
/// have added a byte order mark or blank lines, changed the line endings, or dropped the last one.
/// </remarks>
internal sealed class JsonLinesAuditSink(string path, AuditSpace? space = null) : IAuditSink
{
    /// <summary>The most characters that are read as one line. A record's texts come from the log, so every record is shorter.</summary>
    public const int MaxLineLength = 2 * EntryEnvelope.MaxEntryLength;

    /// <summary>How much of the file's end is checked. A crash can damage only the last write, which is usually far smaller.</summary>
    private const int TailBytes = 256 * 1024;

    private const string Remedy =
        "Find it with 'failover audit verify --file' and correct it, or move the file elsewhere. " +
        "A new file will be created with the records that the cluster still retains.";

    /// <summary>Flushes the file to the disk. Tests replace it.</summary>
    internal Action<FileStream> Flush { get; init; } = DiskFlush.File;

    public async ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken) =>
        (await ReadLastRecordAsync(cancellationToken).ConfigureAwait(false))?.Number ?? 0;

    /// <summary>Returns the last record that was written, or null.</summary>
    public async Task<AuditRecord?> ReadLastRecordAsync(CancellationToken cancellationToken)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        var file = Open(FileMode.Open);
        await using var fileDisposal = file.ConfigureAwait(false);
        if (!file.CanSeek)
        {
            return null;
        }

        RequireUtf8(file);
        for (long length = TailBytes; ; length *= 2)
        {
            var offset = Math.Max(0, file.Length - length);
            var last = await ReadTailAsync(file, offset, cancellationToken).ConfigureAwait(false);
            if (last is not null || offset == 0)
            {
                return last;
            }
        }
    }

    /// <exception cref="AuditSpaceException">Nothing was written, because the data directory needs the space.</exception>
    public ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken) =>
        new(DiskThreads.RunAsync(() => Append(records)));

    /// <summary>Records that the file has received the newest record.</summary>
    public void OnCaughtUp() => space?.OnCaughtUp(path);

    /// <summary>Checks and repairs the lines after an offset, and returns their last record, or null if they have none.</summary>
    private async Task<AuditRecord?> ReadTailAsync(FileStream file, long offset, CancellationToken cancellationToken)
    {
        file.Position = offset;
        using var reader = new StreamReader(file, Encoding.UTF8, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        var lines = new LineReader(reader, MaxLineLength);
        if (offset > 0)
        {
            // The offset is usually in the middle of a line.
            _ = await ReadLineAsync(lines, cancellationToken).ConfigureAwait(false);
        }

        AuditRecord? last = null;
        for (var number = 1L; await ReadLineAsync(lines, cancellationToken).ConfigureAwait(false) is { } line; number++)
        {
            if (string.IsNullOrWhiteSpace(line))
            {
                continue;
            }

            try
            {
                last = JsonSerializer.Deserialize(line, FailoverJson.Default.AuditRecord) ?? throw new JsonException();
            }
            catch (JsonException error)
            {
                // Only a truncated last line is repaired, by removing it.
                var isTruncatedEnd = IsTruncated(line) && await ReadLineAsync(lines, cancellationToken).ConfigureAwait(false) is null;
                var start = isTruncatedEnd ? FindLastLine(file) : file.Length;
                if (start == file.Length)
                {
                    var place = offset == 0 ? $"Line {number}" : "A line near the end";
                    throw new InvalidDataException($"{place} of the audit file '{path}' is not an audit record. {Remedy}", error);
                }

                file.SetLength(start);
                break;
            }
        }

        return last;
    }

    private async ValueTask<string?> ReadLineAsync(LineReader lines, CancellationToken cancellationToken)
    {
        var line = await lines.ReadLineAsync(cancellationToken).ConfigureAwait(false);
        if (lines.IsPartial)
        {
            throw new InvalidDataException($"A line of the audit file '{path}' is longer than {MaxLineLength} characters. {Remedy}");
        }

        return line;
    }

    private void Append(IReadOnlyList<AuditRecord> records)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        using var file = Open(FileMode.OpenOrCreate);
        if (file.CanSeek)
        {
            space?.Require(path);
        }

        var before = file.CanSeek ? file.Length : 0;
        if (before > 0)
        {
            RequireUtf8(file);
            var isTerminated = FindLastLine(file) == before;
            file.Position = before;
            file.Write(isTerminated ? [] : "\n"u8);
        }

        foreach (var record in records)
        {
            JsonSerializer.Serialize(file, record, FailoverJson.Default.AuditRecord);
            file.WriteByte((byte)'\n');
        }

        try
        {
            Flush(file);
            if (before == 0)
            {
                DiskFlush.Name(path);
            }
        }
        catch (IOException) when (file.CanSeek)
        {
            // Otherwise the retry would find these records in the page cache, and never write them again.
            file.SetLength(before);
            throw;
        }
    }

    /// <summary>Whether a line is the beginning of a JSON object. After a power loss, zeros may replace what was not written.</summary>
    private static bool IsTruncated(string line)
    {
        var text = line.TrimEnd('\0');
        var json = new Utf8JsonReader(Encoding.UTF8.GetBytes(text), isFinalBlock: false, default);
        try
        {
            return text.Length == 0 || (json.Read() && json.TokenType == JsonTokenType.StartObject && !json.TrySkip());
        }
        catch (JsonException)
        {
            return false;
        }
    }

    /// <summary>Returns the offset after the last line break.</summary>
    private static long FindLastLine(FileStream file)
    {
        var start = file.Length;
        for (; start > 0; start--)
        {
            file.Position = start - 1;
            if (file.ReadByte() is '\n' or '\r')
            {
                break;
            }
        }

        return start;
    }

    private FileStream Open(FileMode mode) => new(path, mode, FileAccess.ReadWrite, FileShare.Read);

    private void RequireUtf8(FileStream file)
    {
        if ((file.ReadByte(), file.ReadByte()) is (0xFF, 0xFE) or (0xFE, 0xFF))
        {
            throw new InvalidDataException($"The audit file '{path}' was saved as UTF-16. Save it as UTF-8, or move it elsewhere.");
        }

        file.Position = 0;
    }
}
