using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>Opens connections to other members' ports. Safe to use from any thread.</summary>
internal sealed class PortDialler(
    ClusterPortOptions options,
    IClusterNetwork network,
    IMarkBook marks,
    PeerBook peers,
    RefusedMembers refused)
{
    private readonly ConnectionTable _connections = new(int.MaxValue);

    public int Count => _connections.Count;

    public bool IsClosed => _connections.IsClosed;

    /// <summary>The port on which this member listens; 0 until it does.</summary>
    public int Port { get; set; }

    /// <summary>Is told at which address a member goes by a later list of members than this one.</summary>
    public Action<EndPoint>? LaterListSeen { get; set; }

    /// <summary>The first message to a member.</summary>
    public byte[] Greeting(StreamKind kind, string target) =>
        new HandshakeRequest(
            options.Versions,
            kind,
            options.ClusterId,
            options.Identity,
            target,
            options.Roster,
            options.Members.ContainsKey(target) ? marks.For(target) : default,
            options.ConfigurationFor(target))
        {
            JoinedPort = options.IsJoined ? Port : null,
            Generation = options.FindMembership().Generation,
            History = options.History.Stated,
        }.Encode();

    /// <summary>Connects and sends the request, without waiting for the answer.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The address could not be connected to.</exception>
    /// <exception cref="HandshakeException">The member refused this one a moment ago.</exception>
    /// <exception cref="IOException">The connection ended at once, or the port is closed.</exception>
    public async ValueTask<ConnectionContext> OpenAsync(
        StreamKind kind, string target, EndPoint address, CancellationToken cancellationToken, IConnectionSecurity? security = null)
    {
        if (refused.FindReason(target, kind) is { } reason)
        {
            throw reason;
        }

        var request = Greeting(kind, target);
        security ??= options.Security;
        var connection = security.SecureDialled(await network.ConnectAsync(address, cancellationToken), target, address);
        if (kind == StreamKind.Idle)
        {
            SocketTuning.StopKeepAlive(connection);
        }

        try
        {
            if (!_connections.TryAdd(connection))
            {
                throw new IOException("The cluster port is closed.");
            }

            await connection.Transport.Output.WriteAsync(request, cancellationToken);
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>Reads the answer to the request.</summary>
    /// <param name="connection">The connection, as it was opened.</param>
    /// <param name="input">What arrives on it: its user may have put another reader into its place.</param>
    /// <param name="kind">What the connection is for.</param>
    /// <param name="target">The member that was dialled.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <param name="isProbe">Whether only who answers matters, and not whether both may deal with each other yet.</param>
    /// <exception cref="HandshakeException">
    /// The port refused, or is not the target's, or this member is outdated; the message says why.
    /// </exception>
    /// <exception cref="IOException">The connection ended before the answer.</exception>
    public async ValueTask<HandshakeAnswer> ReadAnswerAsync(
        ConnectionContext connection,
        PipeReader input,
        StreamKind kind,
        string target,
        CancellationToken cancellationToken,
        bool isProbe = false)
    {
        try
        {
            var answer = await TakeAnswerAsync(connection, input, kind, target, isProbe, cancellationToken);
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

    /// <summary>Asks an address who answers there, as which member ever: a refusal is an answer, too.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">The address could not be connected to.</exception>
    /// <exception cref="IOException">What listens there is not a member's port.</exception>
    public async Task<HandshakeAnswer> AskAsync(
        string target, EndPoint address, CancellationToken cancellationToken, IConnectionSecurity? security = null)
    {
        await using var connection = await OpenAsync(StreamKind.Probe, target, address, cancellationToken, security);
        return await HandshakeReader.ReadAnswerAsync(connection.Transport.Input, options.Versions, cancellationToken);
    }

    public Task CloseAsync() => _connections.CloseAsync();

    private HistoryVerdict JudgeHistory(HandshakeAnswer answer, string target)
    {
        var isVoter = target == HandshakeRequest.AnyMember || options.Members.ContainsKey(target);
        return answer.Code == AnswerCode.WrongCluster
            ? HistoryVerdict.Unrelated
            : options.History.Judge(answer.History, answer.Identity.Member, isVoter || options.TrustsNonVoters);
    }

    private async ValueTask<HandshakeAnswer> TakeAnswerAsync(
        ConnectionContext connection, PipeReader input, StreamKind kind, string target, bool isProbe, CancellationToken cancellationToken)
    {
        HandshakeAnswer answer;
        try
        {
            answer = await HandshakeReader.ReadAnswerAsync(input, options.Versions, cancellationToken);
        }
        catch
        {
            Learn(isRight: false);
            throw;
        }

        var history = JudgeHistory(answer, target);
        if (answer.Generation > options.FindMembership().Generation && connection.RemoteEndPoint is { } there)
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

        if (answer.Code != AnswerCode.Accepted || !isRight)
        {
            throw new HandshakeException(HandshakeRules.Explain(answer, target, options), answer.Code);
        }

        if (history != HistoryVerdict.Compatible && !isProbe && kind != StreamKind.State)
        {
            throw HistoryRules.Reject(history);
        }

        // A member without a vote has promised nothing, and remembers nothing. What is remembered of this one's directory before the list of
        // members changed says nothing of the present one.
        var heard = answer.Generation == options.FindMembership().Generation ? HistoryRules.Filter(answer.Marks, history) : default;
        var verdict = options.Members.ContainsKey(target) ? marks.Hear(target, heard) : MarksVerdict.Fits;
        return verdict == MarksVerdict.Fits || (isProbe && verdict == MarksVerdict.Undecided)
            ? answer
            : throw new HandshakeException(HandshakeRules.Explain(verdict), AnswerCode.NotServing);

        void Learn(bool isRight)
        {
            if (options.Members.TryGetValue(target, out var address))
            {
                network.Learn(address, connection.RemoteEndPoint, isRight);
            }
        }
    }
}
