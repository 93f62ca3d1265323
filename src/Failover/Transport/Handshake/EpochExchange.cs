namespace Failover.Transport;

/// <summary>The storage epochs that each side sends in a handshake.</summary>
/// <param name="Sender">The sender's latest epoch.</param>
/// <param name="Receiver">The epoch that the sender has recorded for the receiver.</param>
/// <param name="Acknowledged">
/// The epoch that the receiver last reported as recorded for the sender, if the sender has had that epoch; otherwise none.
/// </param>
internal readonly record struct EpochExchange(StorageEpoch Sender, StorageEpoch Receiver, StorageEpoch Acknowledged)
{
    /// <summary>The sender's bootstrap report.</summary>
    public BootstrapReport Bootstrap { get; init; }
}
