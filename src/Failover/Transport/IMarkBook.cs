namespace Failover.Transport;

/// <summary>
/// The newest marks of all members. Every handshake tells each side what the other remembers of it, so that a member learns when its data
/// directory is older than what it promised (docs/design/storage.md). Safe to use from any thread; never throws.
/// </summary>
internal interface IMarkBook
{
    /// <summary>What to tell a member.</summary>
    Marks For(string member);

    /// <summary>
    /// Whether a process that calls itself a member is the one at that member's address: only then is it heard and told, and may it take
    /// part in Raft.
    /// </summary>
    /// <param name="sender">What it says of itself.</param>
    /// <param name="wait">Whether to wait until it is known.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    ValueTask<SenderCheckResult> CheckSenderAsync(PeerIdentity sender, bool wait, CancellationToken cancellationToken);

    /// <summary>Takes what a member says. Returns whether this one may deal with it in Raft and sessions.</summary>
    MarksVerdict Hear(string member, Marks marks);
}
