namespace Failover.Transport;

/// <summary>An ordered stream of frames between two members. Thread-safe, with a single reader.</summary>
internal interface IFrameChannel : IAsyncDisposable
{
    /// <summary>The peer's claimed identity. It is not verified here; see rule 4.</summary>
    PeerIdentity Remote { get; }

    /// <summary>The IP address and port at which a non-voting peer listens; null for a voter, or if the address is not usable.</summary>
    string? EndPoint => null;

    /// <summary>The hash of the voter set that the peer used when it opened the channel; 0 for a non-voting peer.</summary>
    long VoterSetHash => 0;

    /// <summary>
    /// Queues a frame without blocking or copying, so the caller must not modify it afterwards. Returns false if the channel is closed. A
    /// full queue closes the channel.
    /// </summary>
    bool TrySend(ReadOnlyMemory<byte> frame);

    /// <summary>Yields received frames until either side closes or the connection breaks. A broken connection does not throw.</summary>
    IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAllAsync(CancellationToken cancellationToken);

    /// <summary>Why the channel closed, for the log; null while it is open.</summary>
    string? CloseReason { get; }
}
