using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Storage;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// The process that this one replaces. Some deployments start the new process before they stop the old one, such as overlapped recycling in
/// IIS and <c>order: start-first</c> in a Docker stack.
/// </summary>
internal static class PreviousProcess
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Waits for this member's data directory to be unlocked, for as long as a shutdown may take. If it is still locked then, opening it
    /// reports the holder.
    /// </summary>
    public static async Task WaitForDirectoryAsync(
        ClusterSettings settings, TimeProvider timeProvider, ILogger logger, CancellationToken cancellationToken)
    {
        var path = settings.PreviousDirectory is { } standalone && PreviousDirectory.NeedsMove(standalone, settings.DataDirectory)
            ? standalone
            : settings.DataDirectory;
        if (DirectoryLock.FindHolder(path) is not { } holder
            || (DataDirectory.FindOwner(path) is { } owner && owner != settings.Self && owner != ClusterSettings.StandaloneMember))
        {
            return;
        }

        logger.WaitsForEarlierProcess($"data directory {path}", $"process {holder}", settings.MaxStopTime.TotalSeconds);
        var started = timeProvider.GetTimestamp();
        while (timeProvider.GetElapsedTime(started) < settings.MaxStopTime && DirectoryLock.FindHolder(path) is not null)
        {
            await Task.Delay(PollInterval, timeProvider, cancellationToken).ConfigureAwait(false);
        }
    }
}
