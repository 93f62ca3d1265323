namespace Failover.Transport;

/// <summary>The purpose of a connection. The values are part of the wire format.</summary>
internal enum StreamKind : byte
{
    Raft = 1,
    Session = 2,
    Probe = 3,

    /// <summary>
    /// Carries no data. Its closure signals that the peer process may have exited (rule 6). Version 0.1.0 used the value 4.
    /// </summary>
    Idle = 5,

    /// <summary>Replicates the committed state to a non-voting member.</summary>
    State = 6,
}
