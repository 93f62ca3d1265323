using System.Net;
using Failover.Elections;

namespace Failover.Transport;

/// <summary>Opens connections to other members' ports. Thread-safe.</summary>
internal sealed class PortDialler(
    ClusterPortOptions options,
    IClusterNetwork network,
    IEpochRegistry epochs,
    PeerRegistry peers,
    RefusedMembers refused)
{
    private readonly ConnectionTable _connections = new(int.MaxValue);

    public int Count => _connections.Count;

    public bool IsClosed => _connections.IsClosed;

    /// <summary>The port on which this member listens; 0 until it does.</summary>
    public int Port { get; set; }

    /// <summary>Called with the address of a member that has a newer voter set.</summary>
    public Action<EndPoint>? LaterListSeen { get; set; }

    /// <summary>Connects, without waiting for TLS or sending the handshake request.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The connection failed.</exception>
    /// <exception cref="HandshakeException">The member rejected this one recently, and the backoff has not elapsed.</exception>
    /// <exception cref="IOException">The port is closed.</exception>
    public async ValueTask<Connection> OpenAsync(
        StreamKind kind, string target, EndPoint address, CancellationToken cancellationToken, IConnectionSecurity? security = null)
    {
        if (refused.FindReason(target, kind) is { } reason)
        {
            throw reason;
        }

        var connection = await network.ConnectAsync(address, cancellationToken).ConfigureAwait(false);
        connection = (security ?? options.Security).SecureDialled(connection, target, address);
        if (kind == StreamKind.Idle)
        {
            SocketTuning.StopKeepAlive(connection);
        }

        if (!_connections.TryAdd(connection))
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            throw new IOException("The cluster port is closed.");
        }

        return connection;
    }

    /// <summary>
    /// Sends the handshake request and validates the response. With <paramref name="isProbe"/>, only the responder's identity matters, and
    /// not whether the two members may cooperate yet.
    /// </summary>
    /// <exception cref="HandshakeException">
    /// The peer rejected the request or is not the target, or this member's data directory has been rolled back.
    /// </exception>
    /// <exception cref="IOException">The connection closed before the response arrived.</exception>
    public async ValueTask<HandshakeResponse> HandshakeAsync(
        Connection connection, StreamKind kind, string target, CancellationToken cancellationToken, bool isProbe = false)
    {
        try
        {
            var answer = await ExchangeAndValidateAsync(connection, kind, target, isProbe, cancellationToken).ConfigureAwait(false);
            refused.Forget(target, kind);
            return answer;
        }
        catch (HandshakeException exception)
        {
            if (options.Members.ContainsKey(target))
            {
                refused.Add(target, kind, exception);
            }

            throw;
        }
    }

    /// <summary>Probes an address and returns the response, even if it is a rejection or comes from a different member.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The connection failed.</exception>
    /// <exception cref="IOException">The peer is not a cluster port.</exception>
    public async Task<HandshakeResponse> AskAsync(
        string target, EndPoint address, CancellationToken cancellationToken, IConnectionSecurity? security = null)
    {
        var connection = await OpenAsync(StreamKind.Probe, target, address, cancellationToken, security).ConfigureAwait(false);
        await using var connectionDisposal = connection.ConfigureAwait(false);
        return await ExchangeAsync(connection, StreamKind.Probe, target, cancellationToken).ConfigureAwait(false);
    }

    public Task CloseAsync() => _connections.CloseAsync();

    private HistoryVerdict JudgeHistory(HandshakeResponse answer, string target)
    {
        var isVoter = target == HandshakeRequest.AnyMember || options.Members.ContainsKey(target);
        return answer.Code == ResponseCode.WrongCluster
            ? HistoryVerdict.Unrelated
            : options.History.Judge(answer.History, answer.Identity.Member, isVoter || options.TrustsNonVoters);
    }

    private async ValueTask<HandshakeResponse> ExchangeAsync(
        Connection connection, StreamKind kind, string target, CancellationToken cancellationToken)
    {
        var voters = options.Voters.Value;
        var request = new HandshakeRequest(
            options.Versions,
            kind,
            options.ClusterId,
            options.Identity,
            target,
            voters.Hash,
            voters.Members.ContainsKey(target) ? epochs.For(target) : default,
            options.ConfigurationFor(target, voters))
        {
            JoinedPort = voters.HasVote ? null : Port,
            Generation = voters.Generation,
            History = options.History.Reported,
        };
        await connection.WriteAsync(request.Encode(), cancellationToken).ConfigureAwait(false);
        return await HandshakeReader.ReadResponseAsync(connection.Input, options.Versions, cancellationToken).ConfigureAwait(false);
    }

    private async ValueTask<HandshakeResponse> ExchangeAndValidateAsync(
        Connection connection, StreamKind kind, string target, bool isProbe, CancellationToken cancellationToken)
    {
        HandshakeResponse answer;
        try
        {
            answer = await ExchangeAsync(connection, kind, target, cancellationToken).ConfigureAwait(false);
        }
        catch
        {
            Learn(isRight: false);
            throw;
        }

        var history = JudgeHistory(answer, target);
        if (answer.Generation > options.Voters.Value.Generation && connection.RemoteEndPoint is { } there)
        {
            LaterListSeen?.Invoke(there);
        }

        var isRight = answer.Identity.Member == target || target == HandshakeRequest.AnyMember;
        Learn(isRight && history != HistoryVerdict.Unrelated);
        options.Security.Note(connection, target, answer.Code);
        if (options.Members.ContainsKey(target))
        {
            peers.Note(answer.Identity, answer.Configuration);
        }

        if (answer.Code != ResponseCode.Accepted || !isRight)
        {
            throw new HandshakeException(HandshakeRules.Explain(answer, target, options), answer.Code);
        }

        if (history != HistoryVerdict.Compatible && !isProbe && kind != StreamKind.State)
        {
            throw HistoryRules.Reject(history);
        }

        // A non-voting member has no persisted Raft state and records no epochs. An epoch recorded before a membership change does not
        // apply to this member's current data directory.
        var voters = options.Voters.Value;
        var heard = answer.Generation == voters.Generation ? HistoryRules.Filter(answer.Epochs, history) : default;
        var verdict = voters.Members.ContainsKey(target) ? epochs.Receive(target, heard) : EpochVerdict.Accepted;
        return verdict == EpochVerdict.Accepted || (isProbe && verdict == EpochVerdict.Undecided)
            ? answer
            : throw new HandshakeException(HandshakeRules.Explain(verdict), ResponseCode.NotServing);

        void Learn(bool isRight)
        {
            if (options.Members.TryGetValue(target, out var address))
            {
                network.Learn(address, connection.RemoteEndPoint, isRight);
            }
        }
    }
}
