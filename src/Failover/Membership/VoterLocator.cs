using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Following;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>
/// Finds the missing addresses of an <see cref="InitialVoter"/> through its <c>Join</c> addresses. It never changes a known address.
/// </summary>
/// <param name="voters">The voters, some of them at <see cref="VoterRegistry.Unknown"/>.</param>
/// <param name="port">This member's port.</param>
/// <param name="network">Resolves host names.</param>
/// <param name="feed">The current state and coordinator.</param>
/// <param name="timeProvider">Bounds each request.</param>
/// <param name="logger">Receives event 4051.</param>
internal sealed class VoterLocator(
    VoterRegistry voters, ClusterPort port, IClusterNetwork network, ClusterFeed feed, TimeProvider timeProvider, ILogger logger)
{
    private const int SearchesBeforeWarning = 10;

    private int _searches;

    private string[] Missing => [.. voters.Where(voter => VoterRegistry.Unknown.Equals(voter.Value)).Select(voter => voter.Key)];

    /// <summary>To be called about once a second, never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        // Without a coordinator the search also runs, because its handshakes reveal a voter set that has replaced the initial one.
        if (voters.Join.Count == 0 || voters.Stored is not null || (Missing.Length == 0 && feed.Coordinator is not null))
        {
            return;
        }

        using var deadline = new CancellationTokenSource(port.Options.HandshakeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        await Task.WhenAll(voters.Join.Select(address => SearchAsync(address, ended.Token))).ConfigureAwait(false);
        if (++_searches == SearchesBeforeWarning && Missing is { Length: > 0 } missing)
        {
            logger.VoterAddressesUnknown(string.Join(", ", missing));
        }
    }

    private static bool IsUnreachable(Exception error) =>
        error is IOException or SocketException or InvalidDataException or OperationCanceledException;

    private async Task SearchAsync(EndPoint address, CancellationToken cancellationToken)
    {
        try
        {
            var targets = address is DnsEndPoint name ? await network.ResolveAsync(name, useCache: true, cancellationToken).ConfigureAwait(false) : [address];
            var members = await Task.WhenAll(targets.Select(target => RequestVotersAsync(target, cancellationToken))).ConfigureAwait(false);
            string[] found = [.. members.OfType<string>().Distinct()];
            foreach (var member in found.Intersect(Missing))
            {
                // Kubernetes publishes each pod of a headless Service as POD.SERVICE.
                if (address is DnsEndPoint service
                    && new DnsEndPoint($"{member}.{service.Host}", service.Port) is var pod
                    && await RequestVotersAsync(pod, cancellationToken).ConfigureAwait(false) == member)
                {
                    voters.Locate(member, pod);
                }
                else if (found.Length == 1 && targets.Count <= 2)
                {
                    // A single host has at most an IPv4 and an IPv6 address.
                    voters.Locate(member, address);
                }
            }
        }
        catch (Exception error) when (IsUnreachable(error))
        {
            // The next search tries again.
        }
    }

    /// <summary>Adopts the addresses that the member at an address has for the same voters. Returns its name, or null.</summary>
    private async Task<string?> RequestVotersAsync(EndPoint address, CancellationToken cancellationToken)
    {
        try
        {
            var channel = await port.DialStateAsync(address, cancellationToken).ConfigureAwait(false);
            var connection = new VoterConnection(channel, port.Options.HandshakeTimeout, timeProvider)
            {
                Address = address,
                IsFreshJoinAddress = false,
            };
            await using var connectionDisposal = connection.ConfigureAwait(false);
            var state = feed.State;
            await connection.RequestAsync(new StateQuery(state.Origin, long.MaxValue, PatienceMs: 1), cancellationToken)
                .ConfigureAwait(false);
            var news = connection.News;
            if ((news.Origin is not null && state.Origin is not null && news.Origin != state.Origin)
                || !news.Voters.Keys.Order(StringComparer.Ordinal).SequenceEqual(voters.Keys))
            {
                return null;
            }

            foreach (var (member, text) in news.Voters)
            {
                if (MemberAddress.TryParse(text, out var parsed, out _))
                {
                    voters.Locate(member, parsed.EndPoint);
                }
            }

            return channel.Remote.Member;
        }
        catch (Exception error) when (IsUnreachable(error))
        {
            return null;
        }
    }
}
