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
internal sealed class VoterLocator(
    CurrentVoters voters, ClusterPort port, IClusterNetwork network, ClusterFeed feed, TimeProvider timeProvider, ILogger logger)
{
    private const int SearchesBeforeWarning = 10;

    private int _searches;

    private string[] Missing =>
        [.. voters.Value.Members.Where(voter => VoterConfiguration.UnknownAddress.Equals(voter.Value)).Select(voter => voter.Key)];

    /// <summary>To be called about once a second, never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        // Without a coordinator the search also runs, because its handshakes reveal a voter set that has replaced the initial one.
        if (voters.Value is not { Join: { Count: > 0 } join, Stored: null } || (Missing.Length == 0 && feed.Coordinator is not null))
        {
            return;
        }

        using var deadline = new CancellationTokenSource(port.Options.HandshakeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        await Task.WhenAll(join.Select(address => SearchAsync(address, ended.Token))).ConfigureAwait(false);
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
            var targets = address is DnsEndPoint name
                ? await network.ResolveAsync(name, useCache: true, cancellationToken).ConfigureAwait(false)
                : [address];
            var members = await Task.WhenAll(targets.Select(target => RequestVotersAsync(target, cancellationToken))).ConfigureAwait(false);
            string[] found = [.. members.OfType<string>().Distinct()];
            foreach (var member in found.Intersect(Missing))
            {
                // Kubernetes publishes each pod of a headless Service as POD.SERVICE.
                var pod = address is DnsEndPoint service ? new DnsEndPoint($"{member}.{service.Host}", service.Port) : null;
                if (pod is not null && await RequestVotersAsync(pod, cancellationToken).ConfigureAwait(false) == member)
                {
                    voters.Update(current => current.WithLocated(member, pod));
                }
                else if (found.Length == 1 && targets.Count <= 2)
                {
                    // A single host has at most an IPv4 and an IPv6 address.
                    voters.Update(current => current.WithLocated(member, address));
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
            var channel = await port.ConnectStateAsync(address, cancellationToken).ConfigureAwait(false);
            var connection = new VoterConnection(channel, port.Options.HandshakeTimeout, timeProvider)
            {
                Address = address,
                IsFreshJoinAddress = false,
            };
            await using var connectionDisposal = connection.ConfigureAwait(false);
            var state = feed.State;
            await connection.RequestAsync(new StateQuery(state.Origin, long.MaxValue, PatienceMs: 1), cancellationToken)
                .ConfigureAwait(false);
            var update = connection.Response;
            if ((update.Origin is not null && state.Origin is not null && update.Origin != state.Origin)
                || !update.Voters.Keys.Order(StringComparer.Ordinal).SequenceEqual(voters.Value.Members.Keys))
            {
                return null;
            }

            foreach (var (member, published) in MemberAddress.ParseValid(update.Voters))
            {
                voters.Update(current => current.WithLocated(member, published));
            }

            return channel.Remote.Member;
        }
        catch (Exception error) when (IsUnreachable(error))
        {
            return null;
        }
    }
}
