namespace Failover.Storage;

/// <summary>A snapshot on disk.</summary>
internal sealed record SnapshotFile(string Path, LogPosition Position, long Length);
