using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>The channels on which members speak Raft: each member opens one to every other, asks on it, and gets its answers there.</summary>
internal interface IRaftPort
{
    /// <summary>The channels that other members opened to this one.</summary>
    ChannelReader<IFrameChannel> AcceptedRaft { get; }

    /// <summary>Stands for the list of members by which this one goes now.</summary>
    long Roster => 0;

    /// <summary>Whether others can open channels to this member. One that they cannot reach must not coordinate.</summary>
    bool IsReachable => true;

    /// <summary>Opens a channel to another member.</summary>
    /// <param name="member">The member.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <param name="connected">Called when the peer has accepted the connection, before the handshake.</param>
    /// <exception cref="IOException">
    /// The member could not be reached, or speaks another protocol version; the message says which.
    /// </exception>
    Task<IFrameChannel> DialRaftAsync(string member, CancellationToken cancellationToken, Action? connected = null);
}
