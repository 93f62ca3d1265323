namespace Failover.Consensus;

/// <summary>
/// The default data directory of a member without a configured name. When the application gets several members, one of them on that machine
/// goes on with what it holds.
/// </summary>
internal static class EarlierDirectory
{
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(100);

    /// <summary>Moves the directory to where the member keeps its own from now on, unless it has one. Returns whether it did.</summary>
    /// <exception cref="DataDirectoryException">The process that leads alone still runs.</exception>
    public static bool TryMove(string? lone, string path)
    {
        if (lone is null || !IsToMove(lone, path))
        {
            return false;
        }

        try
        {
            Lock(lone).Dispose();
            DurableFile.CreateDirectory(path);
            Directory.Delete(path);
            Directory.Move(lone, path);
            DiskFlush.Name(path);
            DiskFlush.Name(lone);
            return true;
        }
        catch (DirectoryNotFoundException)
        {
            // Another member on this machine was faster.
            return false;
        }
    }

    /// <summary>Whether there is such a directory, and the member has none of its own.</summary>
    public static bool IsToMove(string lone, string path) =>
        File.Exists(Path.Combine(lone, "member")) && !(Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any());

    /// <summary>Locks the directory, though other members on this machine look at it for a moment.</summary>
    public static DirectoryLock Lock(string path)
    {
        DirectoryLock? acquired = null;
        BusyFiles.Retry(() => acquired = DirectoryLock.Acquire(path), error => error is DataDirectoryException, Delay);
        return acquired!;
    }
}
