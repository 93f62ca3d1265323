namespace Failover.Transport;

/// <summary>Whether two members may open Raft and session streams, based on the storage epochs they have exchanged.</summary>
internal enum EpochVerdict
{
    /// <summary>The streams are allowed.</summary>
    Accepted,

    /// <summary>Not allowed yet: it is unknown whether both bootstrap from the same history (docs/design/membership.md).</summary>
    Undecided,

    /// <summary>Never allowed: the local data directory has been rolled back (docs/design/storage.md).</summary>
    Outdated,
}
