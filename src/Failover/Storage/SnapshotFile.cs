namespace Failover.Storage;

/// <summary>A snapshot on disk.</summary>
/// <param name="Path">The full path of the file.</param>
/// <param name="Position">The last entry that the snapshot covers.</param>
/// <param name="Length">The size of the file in bytes.</param>
internal sealed record SnapshotFile(string Path, LogPosition Position, long Length);
