using System.Globalization;
using System.IO.Enumeration;

namespace Failover.Storage;

/// <summary>The page files of DotNext 6.12's log.</summary>
internal static class RaftPageFiles
{
    /// <summary>The length of a data page in bytes. It cannot change for an existing log.</summary>
    public const int DataPageLength = 1024 * 1024;

    private const int MetadataPageLength = 4096;

    private static readonly EnumerationOptions Everything = new() { AttributesToSkip = FileAttributes.None, IgnoreInaccessible = false };

    /// <summary>
    /// Pads short files with zeros. DotNext reads pages into uninitialized memory, so the missing part would contain garbage.
    /// </summary>
    public static void Complete(string raftPath)
    {
        Complete(Path.Combine(raftPath, "data"), DataPageLength);
        Complete(Path.Combine(raftPath, "metadata"), MetadataPageLength);
    }

    /// <summary>Lists the existing pages.</summary>
    public static RaftPages List(string raftPath) => new(List(raftPath, "data"), List(raftPath, "metadata"));

    /// <summary>Makes the names of the page files durable.</summary>
    public static void FlushNames(string raftPath)
    {
        DiskFlush.Directory(Path.Combine(raftPath, "data"));
        DiskFlush.Directory(Path.Combine(raftPath, "metadata"));
    }

    /// <summary>
    /// Waits until no other program, such as a backup, blocks writing to the last pages. DotNext opens a page for every flush, and fails
    /// permanently if that is denied. Call this only while DotNext is not flushing, or it would be denied because of this call.
    /// </summary>
    /// <exception cref="IOException">A page is still in use after two seconds.</exception>
    public static void WaitUntilWritable(string raftPath, RaftPages pages)
    {
        WaitUntilWritable(raftPath, "data", pages.Data.DefaultIfEmpty(-1).Max());
        WaitUntilWritable(raftPath, "metadata", pages.Metadata.DefaultIfEmpty(-1).Max());
    }

    private static void WaitUntilWritable(string raftPath, string directory, long page)
    {
        var path = Path.Combine(raftPath, directory, page.ToString(CultureInfo.InvariantCulture));
        try
        {
            BusyFiles.Retry(() =>
            {
                if (File.Exists(path))
                {
                    File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.Read | FileShare.Delete).Dispose();
                }
            });
        }
        catch (FileNotFoundException)
        {
            // A snapshot has just replaced the page.
        }
        catch (IOException error) when (StorageErrors.IsInUse(error))
        {
            throw new IOException(
                $"Another program keeps the log file {path} open. Exclude the data directory from backups, virus scans and indexing.",
                error.HResult);
        }
    }

    private static HashSet<long> List(string raftPath, string directory) =>
        [.. new FileSystemEnumerable<long>(Path.Combine(raftPath, directory), NumberOf, Everything)];

    private static long NumberOf(ref FileSystemEntry file) =>
        long.TryParse(file.FileName, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;

    private static void Complete(string directory, int length)
    {
        if (!Directory.Exists(directory))
        {
            return;
        }

        foreach (var file in new DirectoryInfo(directory).GetFiles().Where(file => file.Length < length))
        {
            using var handle = File.OpenHandle(file.FullName, FileMode.Open, FileAccess.Write);
            RandomAccess.SetLength(handle, length);
            DiskFlush.File(handle, file.FullName);
        }
    }
}
