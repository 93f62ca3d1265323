using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using Failover.Audit;
using Failover.Serialization;
using Failover.Storage;

namespace Failover.Administration;

/// <summary>Appends the audit trail to a file, one JSON object per line, and flushes it to disk.</summary>
/// <remarks>A line truncated by a crash is removed at the next start, and its record is written again.</remarks>
internal sealed class JsonLinesAuditSink(string path) : IAuditSink
{
    /// <summary>Flushes the file to the disk. Tests replace it.</summary>
    internal Action<FileStream> Flush { get; init; } = DiskFlush.File;

    public async ValueTask<long> ReadLastNumberAsync(CancellationToken cancellationToken)
    {
        if (!File.Exists(path))
        {
            return 0;
        }

        var last = 0L;
        long length = 0;
        var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        await using var fileDisposal = file.ConfigureAwait(false);
        await foreach (var line in ReadLinesAsync(file, cancellationToken).ConfigureAwait(false))
        {
            (last, length) = (line.Number, line.End);
        }

        file.SetLength(length);
        return last;
    }

    public async ValueTask WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        var file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.Read);
        await using var fileDisposal = file.ConfigureAwait(false);
        var before = file.CanSeek ? file.Length : 0;
        foreach (var record in records)
        {
            await JsonSerializer.SerializeAsync(file, record, FailoverJson.Default.AuditRecord, cancellationToken).ConfigureAwait(false);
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

    /// <summary>Returns the record number and end offset of each complete line.</summary>
    private async IAsyncEnumerable<(long Number, long End)> ReadLinesAsync(
        Stream file,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var reader = new StreamReader(file, Encoding.UTF8, detectEncodingFromByteOrderMarks: false, leaveOpen: true);
        for (long position = 0, number = 1; await reader.ReadLineAsync(cancellationToken).ConfigureAwait(false) is { } line; number++)
        {
            position += Encoding.UTF8.GetByteCount(line) + 1;
            if (position > file.Length)
            {
                yield break;
            }

            yield return (NumberOf(line, number), position);
        }
    }

    private long NumberOf(string line, long number)
    {
        try
        {
            return JsonSerializer.Deserialize(line, FailoverJson.Default.AuditRecord)!.Number;
        }
        catch (JsonException error)
        {
            throw new InvalidDataException(
                $"Line {number} of the audit file '{path}' is not an audit record. Move the file elsewhere. " +
                "A new file will be created with the records that the cluster still retains.",
                error);
        }
    }
}
