using System.Runtime.ExceptionServices;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Records an unrecoverable error: a failed write, a checksum mismatch or a stopped node. Only the first error is reported. After it this
/// member sends nothing, so it cannot vote or acknowledge entries.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class FatalError(IReplicatedLogObserver observer, ILogger logger)
{
    private Exception? _error;

    /// <summary>The first error, or null.</summary>
    public Exception? Error => Volatile.Read(ref _error);

    public bool HasOccurred => Error is not null;

    public void Report(Exception error)
    {
        if (Interlocked.CompareExchange(ref _error, error, null) is null)
        {
            logger.LogFailed(error);
            observer.OnFailed(error);
        }
    }

    /// <summary>Rethrows a data directory error, which is more informative than the startup failure that it caused.</summary>
    public void ThrowRefusal()
    {
        if (Error is DataDirectoryException refusal)
        {
            ExceptionDispatchInfo.Throw(refusal);
        }
    }
}
