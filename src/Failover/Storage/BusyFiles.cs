namespace Failover.Storage;

/// <summary>
/// Retries file operations that another program blocks. On Windows, a virus scanner, indexer or backup briefly opens newly written files,
/// and replacing, opening or deleting them then fails with a sharing violation or <em>access denied</em>. On other systems an exclusive
/// <c>flock</c> has the same effect.
/// </summary>
internal static class BusyFiles
{
    private const int Attempts = 20;

    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(100);

    /// <summary>Retries the action for up to two seconds while another program blocks it, then throws the original error.</summary>
    public static void Retry(Action action) => Retry(action, IsTransient, Delay);

    /// <summary>Retries the action with a custom test for transient errors.</summary>
    internal static void Retry(Action action, Func<Exception, bool> isTransient, TimeSpan delay)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                action();
                return;
            }
            catch (Exception error) when (attempt < Attempts && isTransient(error))
            {
#pragma warning disable RS0030 // Must poll: Windows does not signal when another program closes a file.
                Thread.Sleep(delay);
#pragma warning restore RS0030
            }
        }
    }

    // Access denied may also mean a missing permission, which is then reported two seconds later.
    private static bool IsTransient(Exception error) =>
        error is IOException refusal ? StorageErrors.IsInUse(refusal) : error is UnauthorizedAccessException && OperatingSystem.IsWindows();
}
