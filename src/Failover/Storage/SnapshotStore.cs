using System.Buffers;
using System.Globalization;

namespace Failover.Storage;

/// <summary>Stores a member's two newest snapshots.</summary>
internal sealed class SnapshotStore(string path)
{
    /// <summary>The file extension of snapshots.</summary>
    public const string Extension = ".snapshot";

    private const int Retained = 2;

    public string Path => path;

    public bool Exists => Directory.Exists(path) && Files().Any();

    /// <summary>Returns the newest valid snapshot, or null if there is none.</summary>
    public (SnapshotFile Snapshot, ReadOnlyMemory<byte> State)? LoadNewest()
    {
        if (!Directory.Exists(path))
        {
            return null;
        }

        foreach (var abandoned in Directory.GetFiles(path, $"*{Extension}.new"))
        {
            File.Delete(abandoned);
        }

        foreach (var file in Files())
        {
            var content = DurableFile.Read(file);
            if (SnapshotFormat.TryDecode(content, out var position, out var state))
            {
                return (new SnapshotFile(file, position, content.Length), state);
            }
        }

        return null;
    }

    /// <summary>Stores a snapshot durably, and verifies it by reading it back.</summary>
    /// <exception cref="IOException">The snapshot could not be written or read back.</exception>
    public SnapshotFile Save(LogPosition position, ReadOnlySequence<byte> state)
    {
        DurableFile.CreateDirectory(path);
        var file = System.IO.Path.Combine(path, position.Index.ToString("D20", CultureInfo.InvariantCulture) + Extension);
        var header = SnapshotFormat.CreateHeader(position, state);
        DurableFile.Replace(file, header, state);
        if (!DurableFile.HasContent(file, [header, .. state]))
        {
            throw new IOException($"The snapshot {file} does not read back as it was written.");
        }

        return new SnapshotFile(file, position, header.Length + state.Length);
    }

    /// <summary>Deletes all but the newest two snapshots. A file that another program has open is deleted next time.</summary>
    public void Prune()
    {
        foreach (var file in Files().Skip(Retained))
        {
            try
            {
                File.Delete(file);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // Harmless: the file only takes up space.
            }
        }
    }

    /// <summary>Deletes all snapshots, and the folder unless it also holds files of another program.</summary>
    public void Clear()
    {
        if (!Directory.Exists(path))
        {
            return;
        }

        foreach (var file in Files().Concat(Directory.GetFiles(path, $"*{Extension}.new")))
        {
            File.Delete(file);
        }

        if (!Directory.EnumerateFileSystemEntries(path).Any())
        {
            Directory.Delete(path);
        }
    }

    private IEnumerable<string> Files() => Directory.GetFiles(path, "*" + Extension).OrderDescending(StringComparer.Ordinal);
}
