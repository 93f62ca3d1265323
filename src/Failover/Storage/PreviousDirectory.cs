namespace Failover.Storage;

/// <summary>
/// Migrates the default data directory of an unnamed member. When the application is configured with several members, one member on that
/// machine takes over its contents.
/// </summary>
internal static class PreviousDirectory
{
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(100);

    /// <summary>Moves the directory to the member's new path, unless the member already has data. Returns whether it was moved.</summary>
    /// <exception cref="DataDirectoryException">The earlier single-member process is still running.</exception>
    public static bool TryMove(string? previous, string path)
    {
        if (previous is null || !NeedsMove(previous, path))
        {
            return false;
        }

        try
        {
            Lock(previous).Dispose();
            DurableFile.CreateDirectory(path);
            Directory.Delete(path);
            Directory.Move(previous, path);
            DiskFlush.Name(path);
            DiskFlush.Name(previous);
            return true;
        }
        catch (DirectoryNotFoundException)
        {
            // Another member on this machine was faster.
            return false;
        }
    }

    /// <summary>Whether the previous directory exists and the member has no data yet.</summary>
    public static bool NeedsMove(string previous, string path) =>
        File.Exists(Path.Combine(previous, "member")) && !(Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any());

    /// <summary>Locks the directory, with retries, because other members on this machine may lock it briefly.</summary>
    public static DirectoryLock Lock(string path)
    {
        DirectoryLock? acquired = null;
        BusyFiles.Retry(() => acquired = DirectoryLock.Acquire(path), error => error is DataDirectoryException, Delay);
        return acquired!;
    }
}
