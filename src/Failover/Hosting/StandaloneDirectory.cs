using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// The data directory of a host without settings. Tests start several such hosts in one process: the first gets the default directory, and
/// each of the others a temporary one. Thread-safe.
/// </summary>
internal sealed class StandaloneDirectory : IDisposable
{
    private static readonly HashSet<string> InUse = [];

    private readonly string? _shared;
    private readonly string? _temporary;
    private bool _isDisposed;

    private StandaloneDirectory(string? shared, string? temporary)
    {
        _shared = shared;
        _temporary = temporary;
    }

    /// <summary>Reserves a directory in this process until the result is disposed, and updates the settings if it is temporary.</summary>
    public static StandaloneDirectory Claim(ref ClusterSettings settings, ILogger logger)
    {
        if (!settings.IsWithoutSettings)
        {
            return new StandaloneDirectory(null, null);
        }

        lock (InUse)
        {
            if (InUse.Add(settings.DataDirectory))
            {
                return new StandaloneDirectory(settings.DataDirectory, null);
            }
        }

        var temporary = Directory.CreateTempSubdirectory("failover-").FullName;
        logger.LeadsBesideAnother(temporary);
        settings = settings with { DataDirectory = temporary };
        return new StandaloneDirectory(null, temporary);
    }

    /// <summary>Releases the directory only once, because it may belong to another host afterwards.</summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
        {
            return;
        }

        if (_shared is not null)
        {
            lock (InUse)
            {
                InUse.Remove(_shared);
            }
        }

        if (_temporary is not null && Directory.Exists(_temporary))
        {
            Directory.Delete(_temporary, recursive: true);
        }
    }
}
