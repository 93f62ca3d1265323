using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>A member's one port: Raft streams, session channels, idle connections and probes, told apart by the first message.</summary>
internal interface IClusterPort : IRaftPort, IAsyncDisposable
{
    /// <summary>Binds the member's address. From then on probes are answered.</summary>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The session channels that other members opened to this one.</summary>
    ChannelReader<IFrameChannel> AcceptedSessions { get; }

    /// <summary>Opens a session channel to a member (also to this one, without the network).</summary>
    /// <param name="member">The member.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <param name="connected">Called when the peer has accepted the connection, before the handshake.</param>
    /// <exception cref="IOException">
    /// The member could not be reached, or speaks another protocol version; the message says which.
    /// </exception>
    Task<IFrameChannel> DialSessionAsync(string member, CancellationToken cancellationToken, Action? connected = null);

    /// <summary>
    /// Asks a member's configured address, as it resolves now, who answers there. Does not throw, except for cancellation.
    /// </summary>
    Task<ProbeResult> ProbeAsync(string member, CancellationToken cancellationToken);

    /// <summary>Asks who answers at one place. Does not throw, except for cancellation.</summary>
    /// <param name="member">The member.</param>
    /// <param name="endPoint">The IP address and port at which it had answered; null for its configured address.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken);

    /// <summary>
    /// Holds an idle connection to a process until it is cancelled (rule 6). Does not throw. Where the process does not answer, or something
    /// stands between that may answer for it, there is none.
    /// </summary>
    /// <param name="process">Who must answer.</param>
    /// <param name="endPoint">The IP address and port at which it had answered.</param>
    /// <param name="ended">Called, from any thread, each time when the other side has ended such a connection.</param>
    /// <param name="cancellationToken">Closes the connection.</param>
    Task WatchAsync(PeerIdentity process, string endPoint, Action ended, CancellationToken cancellationToken);

    /// <summary>Completes with the error when the listener fails: the member must then end its session (rule 6).</summary>
    Task<Exception> ListenerFailed { get; }
}
