using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>A member's single port for Raft streams, sessions, idle connections and probes. The handshake selects the kind.</summary>
internal interface IClusterPort : IRaftPort, IAsyncDisposable
{
    /// <summary>Binds the member's address and starts serving probes.</summary>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The session channels that other members opened to this one.</summary>
    ChannelReader<IFrameChannel> AcceptedSessions { get; }

    /// <summary>Opens a session channel to a member. A channel to this member bypasses the network.</summary>
    /// <remarks><paramref name="connected"/> is called when the peer has accepted the connection, before the handshake.</remarks>
    /// <exception cref="IOException">The member could not be reached, or the handshake failed.</exception>
    Task<IFrameChannel> ConnectSessionAsync(string member, CancellationToken cancellationToken, Action? connected = null);

    /// <summary>Identifies the process at a member's configured address, as it currently resolves. Throws only on cancellation.</summary>
    Task<ProbeResult> ProbeAsync(string member, CancellationToken cancellationToken);

    /// <summary>Identifies the process at an IP endpoint; null means the configured address. Throws only on cancellation.</summary>
    Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken);

    /// <summary>
    /// Holds an idle connection to a process until cancelled (rule 6). Does not throw. No connection is held if the process does not
    /// respond, or if an intermediary could respond on its behalf.
    /// </summary>
    /// <remarks><paramref name="ended"/> is called on any thread each time the peer closes the connection.</remarks>
    Task WatchAsync(PeerIdentity process, string endPoint, Action ended, CancellationToken cancellationToken);

    /// <summary>Completes with the error when the listener fails: the member must then end its session (rule 6).</summary>
    Task<Exception> ListenerFailed { get; }
}
