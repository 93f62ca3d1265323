namespace Failover.Storage;

/// <summary>Distinguishes operating system errors from damaged files, and creates messages that include the fix.</summary>
internal static class StorageErrors
{
    /// <summary>The setting that an operator changes when the directory is at fault.</summary>
    public const string Setting = "Failover:DataDirectory";

    /// <summary>ERROR_SHARING_VIOLATION and ERROR_LOCK_VIOLATION, as HRESULTs.</summary>
    private const int SharingViolation = unchecked((int)0x80070020);
    private const int LockViolation = unchecked((int)0x80070021);

    /// <summary>EWOULDBLOCK, which Unix returns when a lock is held: 11 on Linux, 35 on macOS and the BSDs.</summary>
    private const int LinuxWouldBlock = 11;
    private const int BsdWouldBlock = 35;

    /// <summary>The HRESULT of an <see cref="IOException"/> that no system call caused.</summary>
    private const int NoSystemError = unchecked((int)0x80131620);

    /// <summary>Whether the file could not be opened because another process has it open.</summary>
    public static bool IsInUse(IOException error)
    {
        if (OperatingSystem.IsWindows())
        {
            return error.HResult is SharingViolation or LockViolation;
        }

        return error.HResult == (OperatingSystem.IsLinux() ? LinuxWouldBlock : BsdWouldBlock);
    }

    /// <summary>
    /// Whether this is an operating system error, such as a missing permission, a full or failing disk, or a read-only volume. A missing or
    /// truncated file counts as damage instead.
    /// </summary>
    public static bool IsSystemError(Exception error) => error switch
    {
        UnauthorizedAccessException or PathTooLongException => true,
        EndOfStreamException or FileNotFoundException or DirectoryNotFoundException => false,
        IOException { HResult: not NoSystemError } => true,
        _ => false,
    };

    /// <summary>The error for a directory whose record names another member or cluster.</summary>
    public static DataDirectoryException WrongOwner(
        string directory, string file, MemberRecord owner, string clusterId, string self) => new(
        directory,
        file,
        $"The data directory {directory} belongs to member '{owner.Member}' of cluster '{owner.ClusterId}', " +
        $"not to member '{self}' of cluster '{clusterId}'. Configure the directory that belongs to this member ({Setting}).");

    /// <summary>The error for a directory whose record has <see cref="MemberRecord.OutdatedBy"/>.</summary>
    public static DataDirectoryException Outdated(DirectoryFiles files, MemberRecord record)
    {
        const string procedure = "docs/operations/disaster-recovery.md#replace-a-lost-data-directory";
        var (self, peer) = (record.Member, record.OutdatedBy);
        var message = record.IsSecondCluster
            ? $"The data directory {files.Root} holds a second cluster: '{self}' bootstrapped alone, but the cluster of member '{peer}' " +
                "lists it as a voter. Both clusters could have a leader, so this member does not run. Its data is intact. If it has lost " +
                $"its disk, replace Failover:Members with Failover:Join, set Failover:ListenAddress and {Setting}, run 'failover " +
                $"members replace {self} {self} --reason TEXT' against the other cluster, move this directory aside, and start this " +
                $"member again. See {procedure}. To keep this cluster instead, stop the other cluster's voters permanently, create the " +
                $"empty file {files.Rejoin}, and start this member with only itself in Failover:Members."
            : $"The data directory {files.Root} was rolled back: member '{peer}' has recorded a newer storage epoch for it. It was " +
                "emptied, or replaced by an older copy, such as a backup. This member cannot start safely without its persisted Raft " +
                $"state. For the recovery procedure, see {procedure}.";
        return new DataDirectoryException(files.Root, files.Record, message);
    }

    /// <summary>Creates the error for an unusable directory, with the cause and the fix.</summary>
    public static DataDirectoryException Unusable(string directory, Exception error) => new(
        directory,
        directory,
        $"The data directory {directory} cannot be used: {error.Message.TrimEnd('.')}. This member persists its Raft state there and " +
        $"cannot start without it. Fix the cause, or set {Setting} to a directory that this process can write to and that survives " +
        "restarts.",
        error);
}
