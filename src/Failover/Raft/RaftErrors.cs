using System.Runtime.CompilerServices;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>Separates the routine failures of background Raft work from those that nothing else would report.</summary>
internal static class RaftErrors
{
    /// <summary>
    /// Whether the log is closing, the leadership has ended, or a rejected request or a disk failure was reported at its source. DotNext
    /// signals the first two with subclasses of <see cref="InvalidOperationException"/>.
    /// </summary>
    private static bool IsExpected(Exception error) =>
        error is OperationCanceledException or InvalidOperationException or NotCoordinatorException
            or InvalidDataException or IOException or DataDirectoryException;

    public static void LogIfUnexpected(this ILogger logger, Exception error, [CallerMemberName] string operation = "")
    {
        if (!IsExpected(error))
        {
            DiscardedTasks.TaskFailed(logger, error, operation);
        }
    }
}
