using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Coordination;
using Failover.Transport;

namespace Failover.Membership;

/// <summary>Probes the addresses of a voter set before it is recorded. Safe to use from any thread.</summary>
internal sealed class AddressProber(ClusterPort port, IClusterNetwork network, TimeProvider timeProvider)
{
    /// <summary>Probes the requested members in parallel. Does not throw.</summary>
    public async Task<IReadOnlyDictionary<string, AddressFinding>> ProbeAsync(CoordinatorOutput.ProbeAddresses request)
    {
        var voters = new Dictionary<string, EndPoint>(StringComparer.Ordinal);
        var malformed = new Dictionary<string, AddressFinding>(StringComparer.Ordinal);
        foreach (var (member, text) in request.Addresses)
        {
            if (MemberAddress.TryParse(text, out var address, out var problem))
            {
                voters[member] = address.EndPoint;
            }
            else
            {
                malformed[member] = new AddressFinding(AddressOutcome.Malformed, Problem: problem.TrimEnd('.'));
            }
        }

        var findings = await Task.WhenAll(request.Members.Select(
            member => malformed.TryGetValue(member, out var finding) ? Task.FromResult(finding) : ProbeAsync(member, voters)))
                .ConfigureAwait(false);
        return request.Members.Zip(findings).ToDictionary(StringComparer.Ordinal);
    }

    private static bool IsSame(EndPoint one, EndPoint other) =>
        string.Equals(EndPointText.Format(one), EndPointText.Format(other), StringComparison.OrdinalIgnoreCase);

    private async Task<AddressFinding> ProbeAsync(string member, Dictionary<string, EndPoint> voters)
    {
        using var deadline = new CancellationTokenSource(port.Options.HandshakeTimeout, timeProvider);
        var finding = await ConnectAsync(member, voters, deadline.Token).ConfigureAwait(false);

        // A stopped voter does not respond, but its address is taken all the same.
        return finding.Outcome is AddressOutcome.NoResponse or AddressOutcome.WrongCertificate
            && await FindOwnerAsync(member, voters, deadline.Token).ConfigureAwait(false) is { } owner
            ? new AddressFinding(AddressOutcome.Taken, Problem: $"it is the address of {owner}")
            : finding;
    }

    private async Task<AddressFinding> ConnectAsync(string member, Dictionary<string, EndPoint> voters, CancellationToken cancellationToken)
    {
        try
        {
            var response = await port.ProbeVoterAsync(member, voters, cancellationToken).ConfigureAwait(false);
            return response.Code switch
            {
                ResponseCode.WrongCluster => new AddressFinding(
                    AddressOutcome.Taken, Problem: "a member of another cluster responds there"),
                _ when response.Identity.Member != member =>
                    new AddressFinding(AddressOutcome.Taken, Problem: $"it is the address of {response.Identity.Member}"),
                ResponseCode.Accepted when voters.FirstOrDefault(other => other.Key != member && IsSame(other.Value, voters[member])).Key
                    is { } owner => new AddressFinding(AddressOutcome.Taken, Problem: $"it is recorded for {owner}"),
                ResponseCode.Accepted => new AddressFinding(AddressOutcome.Responded, response.Identity.Process),
                _ => new AddressFinding(AddressOutcome.NoResponse, Problem: HandshakeRules.Explain(response, member, port.Options)),
            };
        }
        catch (HandshakeException error) when (error.Code == ResponseCode.WrongCertificate)
        {
            return new AddressFinding(AddressOutcome.WrongCertificate, Problem: error.Message);
        }
        catch (Exception error)
        {
            // Whatever the cause, the command is waiting for a result.
            return new AddressFinding(
                AddressOutcome.NoResponse, Problem: error is OperationCanceledException ? "timed out" : error.Message);
        }
    }

    /// <summary>Another voter whose address is the same, or resolves to the same IP address and port.</summary>
    private async Task<string?> FindOwnerAsync(string member, Dictionary<string, EndPoint> voters, CancellationToken cancellationToken)
    {
        var wanted = await ResolveAsync(voters[member], cancellationToken).ConfigureAwait(false);
        foreach (var (other, address) in voters.Where(voter => voter.Key != member))
        {
            var targets = await ResolveAsync(address, cancellationToken).ConfigureAwait(false);
            if (targets.Any(target => wanted.Any(one => IsSame(one, target))))
            {
                return other;
            }
        }

        return null;
    }

    private async Task<EndPoint[]> ResolveAsync(EndPoint address, CancellationToken cancellationToken)
    {
        try
        {
            // Not from the cache: the IP address that a stopped pod once had may belong to this member now.
            var targets = address is DnsEndPoint name && !cancellationToken.IsCancellationRequested
                ? await network.ResolveAsync(name, useCache: false, cancellationToken).ConfigureAwait(false)
                : [];
            return [address, .. targets.OfType<ResolvedEndPoint>().Select(resolved => resolved.Target)];
        }
        catch (Exception error) when (error is SocketException or ArgumentException or OperationCanceledException)
        {
            return [address];
        }
    }
}
