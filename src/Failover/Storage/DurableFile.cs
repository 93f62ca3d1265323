using System.Buffers;
using System.Runtime.InteropServices;
using Failover.Diagnostics;
using Failover.Serialization;
using Microsoft.Win32.SafeHandles;

namespace Failover.Storage;

/// <summary>Operations on files that are atomic and durable when the call returns.</summary>
internal static partial class DurableFile
{
    /// <summary>MOVEFILE_REPLACE_EXISTING and MOVEFILE_WRITE_THROUGH.</summary>
    private const uint ReplaceExisting = 0x1;
    private const uint WriteThrough = 0x8;

    /// <summary>ERROR_ACCESS_DENIED, and the bits that turn a Win32 error code into an HRESULT.</summary>
    private const int AccessDenied = 5;
    private const int Win32Error = unchecked((int)0x80070000);

    /// <summary>Replaces a file atomically: writes and flushes a temporary file, renames it, and flushes the directory.</summary>
    /// <param name="path">The file.</param>
    /// <param name="content">The new content, or its beginning.</param>
    /// <param name="rest">The remaining content.</param>
    public static void Replace(string path, ReadOnlySpan<byte> content, ReadOnlySequence<byte> rest = default)
    {
        var temporary = path + ".new";
        using (var handle = Create(temporary))
        {
            RandomAccess.Write(handle, content, 0);
            long offset = content.Length;
            foreach (var piece in rest)
            {
                RandomAccess.Write(handle, piece.Span, offset);
                offset += piece.Length;
            }

            DiskFlush.File(handle, temporary);
        }

        Failpoints.Reach(Failpoint.FileNotRenamed);
        BusyFiles.Retry(() => Rename(temporary, path));
        DiskFlush.Directory(Path.GetDirectoryName(path)!);
    }

    /// <summary>Reads a whole file, even while its member has it open for writing.</summary>
    public static byte[] Read(string path)
    {
        byte[] content = [];
        BusyFiles.Retry(() =>
        {
            using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            content = new byte[stream.Length];
            stream.ReadExactly(content);
        });
        return content;
    }

    /// <summary>Returns whether a file consists of exactly these pieces, without loading all of it.</summary>
    public static bool HasContent(string path, IReadOnlyList<ReadOnlyMemory<byte>> pieces)
    {
        var buffer = new byte[64 * 1024];
        var isEqual = false;
        BusyFiles.Retry(() =>
        {
            using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            isEqual = stream.Length == pieces.Sum(piece => (long)piece.Length) && Chunk.Split(pieces, buffer.Length).All(expected =>
            {
                var actual = buffer.AsSpan(0, expected.Bytes.Length);
                stream.ReadExactly(actual);
                return actual.SequenceEqual(expected.Bytes.Span);
            });
        });
        return isEqual;
    }

    /// <summary>Deletes a file, if it exists, so that a power failure cannot bring it back.</summary>
    public static void Delete(string path)
    {
        if (File.Exists(path))
        {
            BusyFiles.Retry(() => File.Delete(path));
            DiskFlush.Directory(Path.GetDirectoryName(path)!);
        }
    }

    /// <summary>Creates a directory and its missing parents, so that a power failure cannot remove them with their contents.</summary>
    public static void CreateDirectory(string path)
    {
        if (Directory.Exists(path))
        {
            return;
        }

        if (Path.GetDirectoryName(Path.GetFullPath(path)) is { } parent)
        {
            CreateDirectory(parent);
        }

        Directory.CreateDirectory(path);
        DiskFlush.Name(path);
    }

    /// <summary>
    /// Renames over a file. On Windows, <see cref="File.Move(string, string, bool)"/> returns before the new name is durable.
    /// </summary>
    private static void Rename(string from, string to)
    {
        if (!OperatingSystem.IsWindows())
        {
            File.Move(from, to, overwrite: true);
        }
        else if (!MoveFile(Extended(from), Extended(to), ReplaceExisting | WriteThrough))
        {
            var error = Marshal.GetLastPInvokeError();
            var message = $"{from} could not be renamed to {to}: {Marshal.GetPInvokeErrorMessage(error)}";
            throw error == AccessDenied ? new UnauthorizedAccessException(message) : new IOException(message, Win32Error | error);
        }
    }

    /// <summary>Returns the extended-length form that Windows requires for paths of more than 260 characters.</summary>
    private static string Extended(string path)
    {
        var full = Path.GetFullPath(path);
        if (full.StartsWith(@"\\?\", StringComparison.Ordinal))
        {
            return full;
        }

        var isNetworkPath = full.StartsWith(@"\\", StringComparison.Ordinal);
        return isNetworkPath ? $@"\\?\UNC\{full[2..]}" : $@"\\?\{full}";
    }

    private static SafeFileHandle Create(string path)
    {
        SafeFileHandle? handle = null;
        BusyFiles.Retry(() => handle = File.OpenHandle(path, FileMode.Create, FileAccess.Write, FileShare.None));
        return handle!;
    }

    [LibraryImport("kernel32", EntryPoint = "MoveFileExW", SetLastError = true, StringMarshalling = StringMarshalling.Utf16)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool MoveFile(string from, string to, uint flags);
}
