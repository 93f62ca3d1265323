namespace Failover.Transport;

/// <summary>
/// The latest storage epochs of all members. In every handshake, each side sends the epoch it has recorded for the other, so that a member
/// can detect a rollback of its data directory (docs/design/storage.md). Thread-safe; never throws.
/// </summary>
internal interface IEpochRegistry
{
    /// <summary>Returns the epochs to send to a member.</summary>
    EpochExchange For(string member);

    /// <summary>
    /// Checks whether a process is the one at its claimed member's address. Only that process may exchange epochs and take part in Raft.
    /// </summary>
    ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken);

    /// <summary>Records the epochs that a member sent, and returns whether Raft and session streams with it are allowed.</summary>
    EpochVerdict Receive(string member, EpochExchange epochs);

    /// <summary>Calls <see cref="Receive"/>, on a dedicated thread if that has to flush.</summary>
    ValueTask<EpochVerdict> ReceiveAsync(string member, EpochExchange epochs) => new(Receive(member, epochs));
}
