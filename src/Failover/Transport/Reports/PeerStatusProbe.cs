using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Failover.Configuration;

namespace Failover.Transport;

/// <summary>
/// Probes the other members and describes the results. For diagnostics only; <see cref="Prober"/> does failure detection.
/// </summary>
internal sealed class PeerStatusProbe(ClusterPortOptions options, PortConnector connector, PeerRegistry peers, TimeProvider timeProvider)
{
    /// <summary>Probes all members concurrently, each with the handshake timeout.</summary>
    public async Task<IReadOnlyList<PeerFinding>> ProbeAllAsync(CancellationToken cancellationToken)
    {
        var voters = options.Voters.Value;
        var others = voters.Members.Keys.Where(member => member != options.Self);
        return await Task.WhenAll(others.Select(member => ProbeAsync(member, voters, cancellationToken))).ConfigureAwait(false);
    }

    private async Task<PeerFinding> ProbeAsync(string member, VoterConfiguration voters, CancellationToken cancellationToken)
    {
        var started = timeProvider.GetTimestamp();
        var problem = await FindProblemAsync(member, voters.Members[member], cancellationToken).ConfigureAwait(false);
        var result = problem?.Text ?? string.Create(
            CultureInfo.InvariantCulture, $"responded in {timeProvider.GetElapsedTime(started).TotalMilliseconds:0} ms");
        var description = $"{member} at {voters.AddressOf(member)} ({result}{DescribeDifferences(member, voters)})";
        return new PeerFinding(member, problem is null, description) { IsRefused = problem is { IsRefused: true } };
    }

    /// <summary>Returns why the member is unavailable to this one, or null if it is available.</summary>
    private async Task<Problem?> FindProblemAsync(string member, EndPoint address, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(options.HandshakeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var isConnected = false;
        try
        {
            var connection = await connector.OpenAsync(StreamKind.Probe, member, address, ended.Token).ConfigureAwait(false);
            await using var connectionDisposal = connection.ConfigureAwait(false);
            isConnected = true;
            await connector.HandshakeAsync(connection, StreamKind.Probe, member, ended.Token).ConfigureAwait(false);
            return null;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new Problem(isConnected
                ? "the connection was accepted, but the handshake timed out"
                : "no response: the host is down, or a firewall is dropping packets");
        }
        catch (SocketException error)
        {
            return new Problem(Describe(error), error.SocketErrorCode == SocketError.ConnectionRefused);
        }
        catch (IOException error)
        {
            return new Problem(error.Message);
        }
    }

    /// <summary>Describes where the two members' configured addresses disagree, which means that one configuration is wrong.</summary>
    private string DescribeDifferences(string member, VoterConfiguration voters)
    {
        var reported = peers.Find(member);
        var text = "";
        if (Differ(reported.OwnAddress, voters.AddressOf(member)))
        {
            text += $"; it has its own address configured as {reported.OwnAddress}";
        }

        if (Differ(reported.PeerAddress, voters.AddressOf(options.Self)))
        {
            text += $"; it expects this member at {reported.PeerAddress}, " +
                $"but this member is configured as {voters.AddressOf(options.Self)}";
        }

        return text;
    }

    private static bool Differ(string reported, string known) =>
        reported.Length > 0 && !reported.Equals(known, StringComparison.OrdinalIgnoreCase);

    private static string Describe(SocketException error) => error.SocketErrorCode switch
    {
        SocketError.ConnectionRefused => "connection refused",
        SocketError.HostNotFound or SocketError.NoData => "the host name could not be resolved",
        SocketError.TryAgain => "the DNS server did not respond",
        SocketError.HostUnreachable or SocketError.NetworkUnreachable => "no route to host",
        SocketError.TimedOut => "no response: the host is down, or a firewall is dropping packets",
        _ => error.Message,
    };

    private sealed record Problem(string Text, bool IsRefused = false);
}
