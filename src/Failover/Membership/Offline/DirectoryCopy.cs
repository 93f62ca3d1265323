using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// A temporary copy of a member's data. Opening a log writes to it, so the copy is opened and the original stays unchanged.
/// </summary>
internal sealed class DirectoryCopy : IDisposable
{
    private readonly bool _isInTemporaryDirectory;

    private DirectoryCopy(string? target)
    {
        _isInTemporaryDirectory = target is null;
        Write(() => Path = (target is null ? Directory.CreateTempSubdirectory("failover-doctor-") : CreateEmpty(target)).FullName);
    }

    /// <summary>Where the copy is.</summary>
    public string Path { get; private set; } = "";

    /// <summary>
    /// Copies the files and directories recursively: to the target, which is emptied first, or else to a temporary directory that only this
    /// user can read.
    /// </summary>
    /// <exception cref="IOException">One of them cannot be read, or the target cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">This user may not read one of them.</exception>
    /// <exception cref="ExaminationException">The temporary directory is missing, read-only or full, or has no file locks.</exception>
    public static DirectoryCopy Of(IEnumerable<string> stored, string? target, CancellationToken cancellationToken)
    {
        var copy = new DirectoryCopy(target);
        try
        {
            copy.CheckLocks();
            foreach (var path in stored)
            {
                copy.Copy(path, System.IO.Path.Combine(copy.Path, System.IO.Path.GetFileName(path)), cancellationToken);
            }

            return copy;
        }
        catch
        {
            copy.Dispose();
            throw;
        }
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);

    /// <summary>Returns an error of the copy as it applies to the original.</summary>
    public DataDirectoryException Attribute(DataDirectoryException error, string original) => new(
        original,
        error.FilePath.Replace(Path, original, StringComparison.Ordinal),
        error.Message.Replace(Path, original, StringComparison.Ordinal),
        error.InnerException);

    private static DirectoryInfo CreateEmpty(string path)
    {
        if (Directory.Exists(path))
        {
            Directory.Delete(path, recursive: true);
        }

        return Directory.CreateDirectory(path);
    }

    private void Copy(string from, string to, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!Directory.Exists(from))
        {
            // Read and written separately, so that an error is attributed to the right side.
            var content = DurableFile.Read(from);
            Write(() => File.WriteAllBytes(to, content));
            return;
        }

        Write(() => Directory.CreateDirectory(to));
        foreach (var path in Directory.EnumerateFileSystemEntries(from))
        {
            Copy(path, System.IO.Path.Combine(to, System.IO.Path.GetFileName(path)), cancellationToken);
        }
    }

    private void Write(Action write)
    {
        try
        {
            write();
        }
        catch (Exception error) when (_isInTemporaryDirectory && error is IOException or UnauthorizedAccessException)
        {
            throw ExaminationException.OfTemporaryDirectory(error.Message, error);
        }
    }

    private void CheckLocks()
    {
        try
        {
            Write(() => DirectoryLock.Acquire(Path).Dispose());
        }
        catch (DataDirectoryException error) when (_isInTemporaryDirectory)
        {
            throw ExclusiveFile.LockingProblem is { } advice
                ? new ExaminationException($"without file locks a running member cannot be detected. {advice}", error)
                : ExaminationException.OfTemporaryDirectory("file locks have no effect there", error);
        }
    }
}
