namespace Failover.Transport;

/// <summary>Whether two members may deal with each other in Raft and in sessions, by what they remember of each other.</summary>
internal enum MarksVerdict
{
    /// <summary>They may.</summary>
    Fits,

    /// <summary>Not yet: it is not known whether both begin with the same history (docs/design/membership.md).</summary>
    Undecided,

    /// <summary>Never: the data directory of the one that judges is older than what it has promised (docs/design/storage.md).</summary>
    Outdated,
}
