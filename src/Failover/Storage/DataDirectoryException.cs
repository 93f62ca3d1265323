namespace Failover;

/// <summary>
/// The exception that is thrown when a member's data directory cannot be used: it is in use, belongs to another member or cluster, or
/// contains a damaged or missing file. The member fails to start, because it cannot run safely without its persisted Raft state.
/// </summary>
/// <remarks>This type is immutable and thread-safe. The message names the file, the problem and the fix.</remarks>
public sealed class DataDirectoryException : Exception
{
    /// <summary>Creates the exception.</summary>
    /// <param name="directory">The data directory.</param>
    /// <param name="path">The file or folder that caused the error.</param>
    /// <param name="message">The problem and its fix.</param>
    /// <param name="innerException">The cause, or null.</param>
    public DataDirectoryException(string directory, string path, string message, Exception? innerException = null)
        : base(message, innerException)
    {
        Directory = directory;
        FilePath = path;
    }

    /// <summary>The data directory of the member.</summary>
    public string Directory { get; }

    /// <summary>The file or folder that caused the error.</summary>
    public string FilePath { get; }
}
