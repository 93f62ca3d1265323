using System.Text;
using Failover.Consensus;

namespace Failover.Hosting.Offline;

/// <summary>
/// An operator's word that a member is to go on alone at its next start. It stands in the file that <see cref="Voting.Recovery"/> obeys,
/// after it has asked the other members.
/// </summary>
internal static class RecoveryOrder
{
    /// <summary>Every user may read it: the member may be another one.</summary>
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    /// <summary>Writes it, if the directory is as it was. Returns what has changed instead, for people, or null.</summary>
    /// <param name="found">What was found there, and shown to the operator.</param>
    /// <param name="request">The reason and the options.</param>
    /// <exception cref="IOException">It could not be written.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not write there.</exception>
    public static string? Write(DirectoryReport found, RecoveryRequest request)
    {
        var files = new DirectoryFiles(found.Directory);

        // Not created where there is none: it would be this user's, and the member could not open it.
        var path = DirectoryLock.PathIn(files.Root);
        using var turn = File.Exists(path) ? ExclusiveFile.TryOpen(path, out _) : null;
        if (turn is null && File.Exists(path))
        {
            return "a process uses it now";
        }

        if (DirectoryExamination.FindRecord(files, out _, out _)?.Marks[^1] != found.Newest)
        {
            return "its member has run since";
        }

        DurableFile.Replace(files.Recover, Encoding.UTF8.GetBytes(request.Format()));
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(files.Recover, Readable);
        }

        return null;
    }
}
