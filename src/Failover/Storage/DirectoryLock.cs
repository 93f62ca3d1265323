using System.Globalization;

namespace Failover.Storage;

/// <summary>
/// Restricts a data directory to one process. The operating system releases the lock when the process exits, even after a crash.
/// </summary>
internal sealed class DirectoryLock : IDisposable
{
    private const string FileName = "lock";

    private readonly FileStream _stream;

    private DirectoryLock(FileStream stream) => _stream = stream;

    /// <exception cref="DataDirectoryException">
    /// Another process, or another instance in this one, holds the lock, or file locks have no effect.
    /// </exception>
    /// <exception cref="IOException">The lock file cannot be opened or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not open or write the lock file.</exception>
    public static DirectoryLock Acquire(string directory)
    {
        var path = PathIn(directory);
        if (ExclusiveFile.TryOpen(path, out var refusal) is not { } stream)
        {
            throw new DataDirectoryException(
                directory,
                path,
                $"The data directory {directory} is in use by process {ReadHolder(directory)}. Each member needs its own directory, and " +
                $"only one process at a time may use it. Stop that process, or set {StorageErrors.Setting} to another directory.",
                refusal);
        }

        try
        {
            EnsureLocked(directory, path);

            // The holder's process id is in a separate file, because other processes cannot read the locked one.
            BusyFiles.Retry(() => File.WriteAllText(HolderPath(directory), Environment.ProcessId.ToString(CultureInfo.InvariantCulture)));
            return new DirectoryLock(stream);
        }
        catch
        {
            stream.Dispose();
            throw;
        }
    }

    /// <summary>Returns the path of a directory's lock file.</summary>
    public static string PathIn(string directory) => Path.Combine(directory, FileName);

    /// <summary>Returns the id of the process that holds the lock, or null if the directory is not locked.</summary>
    public static string? FindHolder(string directory)
    {
        var path = PathIn(directory);
        return File.Exists(path) && ExclusiveFile.IsOpen(path) ? ReadHolder(directory) : null;
    }

    public void Dispose() => _stream.Dispose();

    private static void EnsureLocked(string directory, string path)
    {
        if (!ExclusiveFile.IsOpenToOthers(path))
        {
            return;
        }

        throw new DataDirectoryException(
            directory,
            path,
            $"The data directory {directory} cannot be locked: file locks have no effect there. Two processes that share a directory " +
            "could vote twice and elect two leaders. "
            + (ExclusiveFile.LockingProblem
                ?? $"Some network volumes do not support locks: set {StorageErrors.Setting} to a directory on a local disk, " +
                    "or mount the volume with locks."));
    }

    private static string HolderPath(string directory) => Path.Combine(directory, "lock.holder");

    private static string ReadHolder(string directory)
    {
        try
        {
            return File.ReadAllText(HolderPath(directory));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return "(unknown)";
        }
    }
}
