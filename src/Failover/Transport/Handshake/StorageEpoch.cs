namespace Failover.Transport;

/// <summary>
/// A storage epoch, which identifies a member's persisted Raft state at one moment by a write count and a random id for that write. A
/// directory and a diverged copy have different ids for the same count. The default value means no epoch.
/// </summary>
internal readonly record struct StorageEpoch(long Number, Guid Id);
