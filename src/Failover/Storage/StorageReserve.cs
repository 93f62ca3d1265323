using Failover.Configuration;

namespace Failover.Storage;

/// <summary>Estimates the free space that a voter needs to keep running.</summary>
internal static class StorageReserve
{
    private const int SnapshotCount = 2;

    /// <summary>Returns the log's minimum of free bytes, plus room for two more snapshots and the log entries before each.</summary>
    /// <exception cref="IOException">The directory cannot be read.</exception>
    public static long Of(string dataDirectory)
    {
        var snapshotBytes = new DirectoryFiles(dataDirectory).FindLogs().Append(dataDirectory).Max(MeasureLargestSnapshot);
        var logBytes = Math.Max(ConsensusSettings.DefaultBytesPerSnapshot, snapshotBytes);
        return DiskSpace.MinFree + (SnapshotCount * (snapshotBytes + logBytes));
    }

    private static long MeasureLargestSnapshot(string logDirectory)
    {
        var folder = new DirectoryInfo(new DirectoryFiles(logDirectory).Snapshots);
        if (!folder.Exists)
        {
            return 0;
        }

        return folder.EnumerateFiles($"*{SnapshotStore.Extension}").Select(file => file.Exists ? file.Length : 0).DefaultIfEmpty().Max();
    }
}
