namespace Failover.Storage;

/// <summary>Opens files exclusively. The operating system releases them when the process exits.</summary>
internal static class ExclusiveFile
{
    /// <summary>With this environment variable set, .NET takes no file locks on Unix.</summary>
    private const string DisablingVariable = "DOTNET_SYSTEM_IO_DISABLEFILELOCKING";

    /// <summary>Describes what disables file locks for this process and how to fix it; null if they are enabled.</summary>
    public static string? LockingProblem => Environment.GetEnvironmentVariable(DisablingVariable) is "1" or "true" or "True" or "TRUE"
        ? $"The environment variable {DisablingVariable} turns locks off: remove it."
        : null;

    /// <summary>Opens or creates a file. Returns null if it is already open, including in this process.</summary>
    /// <exception cref="IOException">The file cannot be opened or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not open or write the file.</exception>
    public static FileStream? TryOpen(string path, out IOException? refusal)
    {
        try
        {
            refusal = null;
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException error) when (StorageErrors.IsInUse(error))
        {
            refusal = error;
            return null;
        }
    }

    /// <summary>Whether the file is open exclusively. Needs no write permission, and changes nothing.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">The user may not open the file.</exception>
    public static bool IsOpen(string path)
    {
        try
        {
            using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            return false;
        }
        catch (IOException error) when (StorageErrors.IsInUse(error))
        {
            return true;
        }
    }

    /// <summary>
    /// Whether a file that is open exclusively can be opened again. .NET silently ignores volumes that do not support locks, so two
    /// processes could both appear to hold the lock.
    /// </summary>
    public static bool IsOpenToOthers(string path)
    {
        using var second = TryOpen(path, out _);
        return second is not null;
    }
}
