using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Failover.Storage;

/// <summary>Flushes files and directories to the disk, and reports failures, including EROFS, which .NET's own methods ignore.</summary>
internal static partial class DiskFlush
{
    private const int ReadOnlyFlag = 0;

    /// <summary>F_FULLFSYNC. On macOS <c>fsync</c> and <c>O_SYNC</c> leave the data in the drive's volatile cache.</summary>
    private const int FullSyncCommand = 51;

    // EPERM, EINTR, EACCES, EINVAL, ENOTTY and EROFS have the same numbers on Linux and macOS.
    private const int NotPermitted = 1;
    private const int Interrupted = 4;
    private const int AccessDenied = 13;
    private const int InvalidArgument = 22;
    private const int InappropriateControl = 25;
    private const int ReadOnlyFileSystem = 30;

    /// <summary>ENOTSUP.</summary>
    private static readonly int NotSupported = OperatingSystem.IsLinux() ? 95 : 45;

    /// <summary>Flushes a file. A special file that cannot be flushed, such as <c>/dev/null</c>, is not an error.</summary>
    /// <exception cref="IOException">The data may not be on the disk, and a second flush would not prove that it is.</exception>
    public static void File(SafeFileHandle file, string path)
    {
        if (OperatingSystem.IsWindows())
        {
#pragma warning disable RS0030 // On Windows it reports failures.
            RandomAccess.FlushToDisk(file);
#pragma warning restore RS0030
            return;
        }

        var error = Sync(file);
        if (error != 0 && !IsUnsupported(error))
        {
            throw Failure(path, error);
        }
    }

    /// <inheritdoc cref="File(SafeFileHandle, string)" />
    public static void File(FileStream file)
    {
        file.Flush();
        File(file.SafeFileHandle, file.Name);
    }

    /// <summary>
    /// Completes all earlier <see cref="FileOptions.WriteThrough"/> writes to the drive that holds this file. Only macOS needs this step.
    /// </summary>
    public static void DriveCache(SafeFileHandle file, string path)
    {
        if (OperatingSystem.IsMacOS())
        {
            File(file, path);
        }
    }

    /// <summary>
    /// Makes the names in a directory durable. Windows has no such call: there a rename can wait for the disk, and flushing a file
    /// includes its name.
    /// </summary>
    public static void Directory(string path)
    {
        var error = SyncDirectory(path);
        if (error != 0)
        {
            throw Failure(path, error);
        }
    }

    /// <summary>
    /// Makes the name of a new file or directory durable. Its parent is not ours, so it is skipped if it is unreadable, read-only, or on a
    /// file system that cannot flush directories.
    /// </summary>
    public static void Name(string path)
    {
        if (Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))) is not { } parent)
        {
            return;
        }

        var error = SyncDirectory(parent);
        if (error is not (0 or NotPermitted or AccessDenied or ReadOnlyFileSystem) && !IsUnsupported(error))
        {
            throw Failure(parent, error);
        }
    }

    private static bool IsUnsupported(int error) => error is InvalidArgument or InappropriateControl || error == NotSupported;

    /// <returns>0, or the error number.</returns>
    private static int SyncDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return 0;
        }

        var descriptor = Open(path, ReadOnlyFlag);
        if (descriptor < 0)
        {
            return Marshal.GetLastPInvokeError();
        }

        using var directory = new SafeFileHandle(descriptor, ownsHandle: true);
        return Sync(directory);
    }

    /// <returns>0, or the error number.</returns>
    private static int Sync(SafeFileHandle file)
    {
        if (OperatingSystem.IsMacOS())
        {
            var error = Call(() => Control(file, FullSyncCommand));
            if (!IsUnsupported(error))
            {
                return error;
            }
        }

        return Call(() => Fsync(file));
    }

    private static int Call(Func<int> systemCall)
    {
        int error;
        do
        {
            error = systemCall() == -1 ? Marshal.GetLastPInvokeError() : 0;
        }
        while (error == Interrupted);
        return error;
    }

    // With the error number as its HResult, like .NET's own exceptions, so that it is not mistaken for damaged data.
    private static IOException Failure(string path, int error) =>
        new($"{path} could not be flushed to disk: {Marshal.GetPInvokeErrorMessage(error)}", error);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Fsync(SafeFileHandle file);

    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(SafeFileHandle file, int command);
}
