using System.Text;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Writes an operator's request to make a member the only voter at its next start. <see cref="Recovery"/> executes the request after
/// probing the other voters.
/// </summary>
internal static class RecoveryOrder
{
    /// <summary>World-readable, because the member may run as another user.</summary>
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    /// <summary>Writes the request if the directory is unchanged. Returns a user-facing description of the change, or null.</summary>
    /// <exception cref="IOException">It could not be written.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not write there.</exception>
    public static string? Write(DirectoryReport found, RecoveryRequest request)
    {
        var files = new DirectoryFiles(found.Directory);

        // A missing lock file is not created, because the member may run as another user who could not open it.
        var path = DirectoryLock.PathIn(files.Root);
        using var exclusive = File.Exists(path) ? ExclusiveFile.TryOpen(path, out _) : null;
        if (exclusive is null && File.Exists(path))
        {
            return "a process is now using it";
        }

        if (DirectoryExamination.FindRecord(files, out _, out _)?.Epochs[^1] != found.Newest)
        {
            return "its member has run in the meantime";
        }

        DurableFile.Replace(files.Recover, Encoding.UTF8.GetBytes(request.Format()));
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(files.Recover, Readable);
        }

        return null;
    }
}
