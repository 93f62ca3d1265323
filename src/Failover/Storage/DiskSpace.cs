using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace Failover.Storage;

/// <summary>Reports free and used disk space.</summary>
internal static partial class DiskSpace
{
    /// <summary>The number of bytes that must remain free after a write.</summary>
    public const long MinFree = 16 * 1024 * 1024;

    private static readonly EnumerationOptions AllReadable =
        new() { RecurseSubdirectories = true, IgnoreInaccessible = true, AttributesToSkip = FileAttributes.None };

    /// <summary>
    /// Returns the size of the files in a directory, in bytes. It skips what it cannot read, such as a volume's <c>lost+found</c> or a file
    /// that has just been replaced.
    /// </summary>
    public static long Used(string directory)
    {
        try
        {
            return new DirectoryInfo(directory).EnumerateFiles("*", AllReadable).Sum(file => file.Exists ? file.Length : 0);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return 0;
        }
    }

    /// <summary>Returns the number of bytes available to this process on the disk of an existing directory.</summary>
    /// <exception cref="IOException">The disk cannot be queried.</exception>
    public static long Free(string directory)
    {
        var path = Path.GetFullPath(directory);
        return OperatingSystem.IsWindows() ? FreeOnWindows(path) : new DriveInfo(path).AvailableFreeSpace;
    }

    /// <summary>
    /// On Windows, <see cref="DriveInfo"/> accepts only drive letters. A network share (<c>\\server\share</c>) has none, and a volume that
    /// is mounted in a folder has another disk's letter.
    /// </summary>
    [SupportedOSPlatform("windows")]
    private static long FreeOnWindows(string path)
    {
        // Windows requires a trailing backslash on a share name.
        var directory = Path.EndsInDirectorySeparator(path) ? path : path + Path.DirectorySeparatorChar;
        return GetDiskFreeSpace(directory, out var free, 0, 0)
            ? free
            : throw new IOException(new Win32Exception(Marshal.GetLastPInvokeError()).Message);
    }

    [LibraryImport("kernel32", EntryPoint = "GetDiskFreeSpaceExW", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool GetDiskFreeSpace(string directory, out long free, nint total, nint totalFree);
}
