namespace Failover.Consensus;

/// <summary>
/// Waits for other programs to let go of our files. On Windows a virus scanner, an indexer or a backup opens what was just written, and for
/// that moment the system refuses to rename over the file, to open it and to delete it: with a sharing violation, or with <em>access
/// denied</em>. On other systems an exclusive <c>flock</c> has the same effect.
/// </summary>
internal static class BusyFiles
{
    private const int Attempts = 20;

    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Does it, again and again for up to two seconds where another program is in the way; then the system's own error is thrown.
    /// </summary>
    public static void Retry(Action action) => Retry(action, IsPassing, Delay);

    /// <summary>For tests, which say themselves what passes.</summary>
    internal static void Retry(Action action, Func<Exception, bool> isPassing, TimeSpan delay)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                action();
                return;
            }
            catch (Exception error) when (attempt < Attempts && isPassing(error))
            {
#pragma warning disable RS0030 // There is nothing to wait for: Windows does not tell when another program closes a file.
                Thread.Sleep(delay);
#pragma warning restore RS0030
            }
        }
    }

    // Access denied may also be a missing permission: then it is reported two seconds later.
    private static bool IsPassing(Exception error) =>
        error is IOException refusal ? StorageErrors.IsInUse(refusal) : error is UnauthorizedAccessException && OperatingSystem.IsWindows();
}
