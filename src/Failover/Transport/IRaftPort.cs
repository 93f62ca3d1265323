using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>The Raft channels. Each member opens one to every other member, for its own requests and their responses.</summary>
internal interface IRaftPort
{
    /// <summary>The channels that other members opened to this one.</summary>
    ChannelReader<IFrameChannel> AcceptedRaft { get; }

    /// <summary>The hash of this member's current voter set.</summary>
    long VoterSetHash => 0;

    /// <summary>Whether other members can open channels to this one. An unreachable member must not be the coordinator.</summary>
    bool IsReachable => true;

    /// <summary>Opens a channel to another member.</summary>
    /// <remarks><paramref name="connected"/> is called when the peer has accepted the connection, before the handshake.</remarks>
    /// <exception cref="IOException">The member could not be reached, or the handshake failed.</exception>
    Task<IFrameChannel> ConnectRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null);

    /// <summary>Whether any session channel or outbound Raft channel is read on the thread pool.</summary>
    bool LacksReaderThreads => false;
}
