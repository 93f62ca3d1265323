using System.Collections.Concurrent;
using Failover.Storage;

namespace Failover.Administration;

/// <summary>
/// Stops this member's audit files before they take the space that its data directory needs. All voters write the same records, so their
/// volumes would fill up together. Thread-safe.
/// </summary>
/// <param name="dataDirectory">Empty if this member has none.</param>
internal sealed class AuditSpace(string dataDirectory)
{
    private readonly ConcurrentDictionary<string, AuditShortage> _stopped = new(StringComparer.Ordinal);

    /// <summary>A file that was stopped and has not caught up since, or null.</summary>
    public AuditShortage? Shortage => _stopped.Values.FirstOrDefault();

    /// <summary>Returns the free bytes on a directory's volume. Tests replace it.</summary>
    internal Func<string, long> FreeSpace { get; init; } = DiskSpace.Free;

    /// <summary>Checks that an existing file may grow.</summary>
    /// <exception cref="AuditSpaceException">It may not.</exception>
    public void Require(string path)
    {
        if (FindShortage(path) is { } shortage)
        {
            _stopped[path] = shortage;
            throw new AuditSpaceException(shortage);
        }
    }

    /// <summary>Ends a shortage. A successful write is not enough, because each compaction of the log makes room for a few.</summary>
    public void OnCaughtUp(string path) => _stopped.TryRemove(path, out _);

    private AuditShortage? FindShortage(string path)
    {
        if (!Directory.Exists(dataDirectory))
        {
            return null;
        }

        try
        {
            var reserved = StorageReserve.Of(dataDirectory);
            if (FreeSpace(dataDirectory) >= reserved)
            {
                return null;
            }

            // Paths do not show a shared volume behind bind mounts or in a storage pool, but both then have the same free space.
            var file = Path.GetFullPath(path);
            var target = File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file;
            var free = FreeSpace(Path.GetDirectoryName(target)!);
            return free < reserved ? new AuditShortage(file, free, reserved) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A volume that cannot be measured must not cost any records. The next write measures it again.
            return null;
        }
    }
}
