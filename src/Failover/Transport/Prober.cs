using System.Net;
using System.Net.Sockets;
using Failover.Diagnostics;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>Asks an address who answers there (rules 4 and 6).</summary>
/// <remarks>
/// A refusal says something of a process only where that process itself had answered, and proves its end only together with the end of its
/// idle connection.
/// </remarks>
internal sealed class Prober(
    ClusterPortOptions options, PortDialler dialler, TimeProvider timeProvider, RateLimitedLog log)
{
    private static readonly ProbeResult Silent = new(ProbeOutcome.Silent);

    /// <summary>
    /// How often an address that took the connection and dropped it is dialled again at once: a process that dies closes its listener
    /// within a moment.
    /// </summary>
    private const int QuickRetries = 10;

    /// <summary>How long to wait before each later try.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(5);

    /// <param name="member">Whom to ask.</param>
    /// <param name="endPoint">Where it had answered; null for its configured address.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="OperationCanceledException">The caller cancelled.</exception>
    public async Task<ProbeResult> ProbeAsync(string member, string? endPoint, CancellationToken cancellationToken)
    {
        IPEndPoint? known = null;
        var configured = options.Members.GetValueOrDefault(member);
        if (endPoint is null ? configured is null : !IPEndPoint.TryParse(endPoint, out known))
        {
            return Silent;
        }

        using var deadline = new CancellationTokenSource(options.ProbeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            for (var tries = 1; ; tries++)
            {
                // A dying process closes its sockets one by one: its listener may take a connection and be gone an instant later.
                if (await TryProbeAsync(member, known ?? configured!, ended.Token) is { } result)
                {
                    return result;
                }

                if (tries > QuickRetries)
                {
                    await Task.Delay(RetryDelay, timeProvider, ended.Token);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Silent;
        }
    }

    /// <summary>
    /// Where a later refusal would prove that the process that answered has ended: not behind anything that could refuse for it, and not at
    /// a loopback address that only this host has for a name.
    /// </summary>
    private string? FindEndPoint(EndPoint dialled, ConnectionContext connection, HandshakeAnswer answer)
    {
        var isDirect = options.TrustsProxies || Route.IsDirect(connection, answer);
        var isLocalName = dialled is DnsEndPoint name && !name.Host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            && connection.RemoteEndPoint is IPEndPoint { Address: var address } && IPAddress.IsLoopback(address);
        return isDirect && !isLocalName ? Route.Describe(connection.RemoteEndPoint) : null;
    }

    /// <summary>One attempt; null when a connection ended before an answer, or while it was made.</summary>
    private async Task<ProbeResult?> TryProbeAsync(string member, EndPoint address, CancellationToken cancellationToken)
    {
        var opening = dialler.OpenAsync(StreamKind.Probe, member, address, cancellationToken).AsTask();
        await ((Task)opening).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        switch (opening.Exception?.InnerException)
        {
            case SocketException { SocketErrorCode: SocketError.ConnectionRefused }:
                return new ProbeResult(ProbeOutcome.Refused);
            case SocketException
            {
                SocketErrorCode: SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.NotConnected
            }:
                return null;
            case SocketException:
                return Silent;
            case IOException:
                return dialler.IsClosed ? Silent : null;
            case not null:
                return Silent;
        }

        var connection = await opening; // Throws if it was cancelled.
        await using (connection)
        {
            try
            {
                var answer = await dialler.ReadAnswerAsync(
                    connection, connection.Transport.Input, StreamKind.Probe, member, cancellationToken, isProbe: true);
                return new ProbeResult(ProbeOutcome.Answered, answer.Identity, answer.RaftTerm, FindEndPoint(address, connection, answer));
            }
            catch (HandshakeException exception) when (exception.Code == AnswerCode.NotServing)
            {
                // Expected while a member starts, stops or switches to the next voter set.
                return Silent;
            }
            catch (HandshakeException exception)
            {
                log.Write($"{member} {exception.Message}", (logger, more) =>
                    logger.StreamWasRefused(StreamKind.Probe, member, exception.Message, more));
                return Silent;
            }
            catch (IOException)
            {
                return null;
            }
        }
    }
}
