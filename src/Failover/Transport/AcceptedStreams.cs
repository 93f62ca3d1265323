using System.Net;
using System.Threading.Channels;

namespace Failover.Transport;

/// <summary>Routes accepted streams to their consumers: Raft, sessions or state replication.</summary>
internal sealed class AcceptedStreams(ClusterPortOptions options, SessionTable sessions, RejectionBackoff backoff)
{
    private readonly Channel<IFrameChannel> _sessions = Channel.CreateUnbounded<IFrameChannel>();
    private readonly Channel<IFrameChannel> _raft = Channel.CreateUnbounded<IFrameChannel>();
    private readonly Channel<IFrameChannel> _state = Channel.CreateUnbounded<IFrameChannel>();
    private readonly ConnectionTable _connections = new(options.MaxConnections);
    private readonly WatcherTable _watchers = new();
    private volatile bool _closing;

    public ChannelReader<IFrameChannel> Sessions => _sessions.Reader;

    public ChannelReader<IFrameChannel> Raft => _raft.Reader;

    public ChannelReader<IFrameChannel> State => _state.Reader;

    public int Count => _connections.Count + _watchers.Count;

    /// <summary>Reserves a connection slot before the handshake response is sent. Probes and idle connections need none.</summary>
    public ResponseCode Reserve(StreamKind kind, Connection connection)
    {
        if (kind == StreamKind.Probe)
        {
            return ResponseCode.Accepted;
        }

        if (_closing)
        {
            return ResponseCode.NotServing;
        }

        return kind == StreamKind.Idle || _connections.TryAdd(connection)
            ? ResponseCode.Accepted
            : ResponseCode.TooManyConnections;
    }

    /// <summary>
    /// Takes ownership of a stream after its handshake. Returns false if it is too late; the caller then keeps ownership.
    /// </summary>
    public async ValueTask<bool> TryTakeAsync(HandshakeRequest request, Connection connection)
    {
        backoff.Forget(request.Sender.Member);
        connection.SetReaderPriority(request.Kind switch
        {
            StreamKind.Raft => ReaderPriority.High,
            StreamKind.Session => ReaderPriority.Normal,
            _ => ReaderPriority.None,
        });
        if (request.Kind == StreamKind.Idle)
        {
            return _watchers.TryAdd(request.Sender.Member, connection);
        }

        var accepted = request.Kind switch
        {
            StreamKind.Raft => _raft,
            StreamKind.State => _state,
            _ => _sessions,
        };
        var endPoint = FindEndPoint(request, connection);
        var voterSetHash = request.JoinedPort is null ? request.VoterSetHash : 0;
        var channel = await sessions.CreateAsync(connection, request.Sender, request.Kind, isAccepted: true, endPoint, voterSetHash)
            .ConfigureAwait(false);
        if (!accepted.Writer.TryWrite(channel))
        {
            await channel.DisposeAsync().ConfigureAwait(false);
        }

        return true;
    }

    /// <summary>Takes ownership of an in-process channel.</summary>
    public bool TryTake(IFrameChannel channel) => _sessions.Writer.TryWrite(channel);

    /// <summary>Stops accepting streams.</summary>
    public void Stop()
    {
        _closing = true;
        _sessions.Writer.TryComplete();
        _raft.Writer.TryComplete();
        _state.Writer.TryComplete();
    }

    /// <summary>Closes all streams except idle connections, whose closure would signal that this process has stopped acting.</summary>
    public Task CloseAsync() => _connections.CloseAsync();

    /// <summary>Closes the idle connections. Call only after this process has stopped acting.</summary>
    public Task CloseIdleAsync() => _watchers.CloseAsync();

    /// <summary>Returns a non-voting member's listening address. The host is taken from the connection, never from the request.</summary>
    private static string? FindEndPoint(HandshakeRequest request, Connection connection) =>
        request.JoinedPort is > 0 && connection.RemoteEndPoint is IPEndPoint { Address: var address }
            ? Route.Describe(new IPEndPoint(address, request.JoinedPort.Value))
            : null;
}
