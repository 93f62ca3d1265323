using System.Net;
using System.Net.Sockets;
using Failover.Configuration;
using Failover.Coordination;
using Failover.Following;
using Failover.Shared;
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
        var results = request.Members.Zip(findings).ToDictionary(StringComparer.Ordinal);
        if (request.Newcomer is var (newcomer, next) && results[newcomer].Outcome == AddressOutcome.Responded)
        {
            var check = new ReachabilityCheck(next, request.Members.Remove(newcomer));
            var response = await RequestCheckAsync(voters[newcomer], check).ConfigureAwait(false);
            var failed = response?.FailedProbes ?? FindUnconfirmed(request, results, response);
            results[newcomer] = results[newcomer] with
            {
                Unreachable = failed.Count == 0 ? null : string.Join(", ", failed.Select(text => PlainText.Masked(text ?? ""))),
            };
        }

        return results;
    }

    /// <summary>Runs a coordinator's check on this future voter, and describes each probe that fails. Does not throw.</summary>
    public async Task<IReadOnlyList<string>> FindUnreachableAsync(ReachabilityCheck check)
    {
        var voters = port.Options.Voters.Value.AddressesOf(check.Voters);
        var failed = await Task.WhenAll(voters.Keys.Intersect(check.Members).Select(async member =>
            await ProbeAsync(member, voters).ConfigureAwait(false) is { Outcome: not AddressOutcome.Responded } finding
                ? Describe(member, EndPointText.Format(voters[member]), finding)
                : null)).ConfigureAwait(false);
        return [.. failed.OfType<string>()];
    }

    /// <summary>Whether this process responds at an address. Does not throw.</summary>
    public async Task<bool> IsOwnAsync(EndPoint address) =>
        (await ProbeAsync(port.Options.Self, new Dictionary<string, EndPoint> { [port.Options.Self] = address }).ConfigureAwait(false))
            .Process == port.Options.Process;

    private static string Describe(string member, string address, AddressFinding finding) => $"{member} at {address} ({finding.Problem})";

    private static bool IsSame(EndPoint one, EndPoint other) =>
        string.Equals(EndPointText.Format(one), EndPointText.Format(other), StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the response of a future voter, or null if there is none.</summary>
    private async Task<StateUpdate?> RequestCheckAsync(EndPoint address, ReachabilityCheck check)
    {
        // Its probes take up to one handshake timeout.
        var timeout = 2 * port.Options.HandshakeTimeout;
        using var deadline = new CancellationTokenSource(timeout, timeProvider);
        try
        {
            var channel = await port.ConnectStateAsync(address, deadline.Token).ConfigureAwait(false);
            var connection = new VoterConnection(channel, timeout, timeProvider) { Address = address, IsFreshJoinAddress = false };
            await using var connectionDisposal = connection.ConfigureAwait(false);
            await connection.RequestAsync(new StateQuery(Origin: null, Index: 0, PatienceMs: 1) { Check = check }, deadline.Token)
                .ConfigureAwait(false);
            return connection.Response;
        }
        catch (Exception)
        {
            // Whatever the cause, the command is waiting for a result.
            return null;
        }
    }

    /// <summary>
    /// For a future voter that has not responded to the check: the voters that this member cannot reach. Behind NAT that may include this
    /// member itself, so it is enough that the other's session uses the same address.
    /// </summary>
    private string[] FindUnconfirmed(
        CoordinatorOutput.ProbeAddresses request, Dictionary<string, AddressFinding> findings, StateUpdate? response) =>
    [
        .. from member in request.Members
           let address = request.Addresses[member]
           where findings[member].Outcome != AddressOutcome.Responded
           where member != port.Options.Self || response?.Voters.GetValueOrDefault(member) != address
           select Describe(member, address, findings[member]),
    ];

    private async Task<AddressFinding> ProbeAsync(string member, IReadOnlyDictionary<string, EndPoint> voters)
    {
        using var deadline = new CancellationTokenSource(port.Options.HandshakeTimeout, timeProvider);
        var finding = await ConnectAsync(member, voters, deadline.Token).ConfigureAwait(false);

        // A stopped voter does not respond, but its address is taken all the same.
        return finding.Outcome is AddressOutcome.NoResponse or AddressOutcome.WrongCertificate
            && await FindOwnerAsync(member, voters, deadline.Token).ConfigureAwait(false) is { } owner
            ? new AddressFinding(AddressOutcome.Taken, Problem: $"it is the address of {owner}")
            : finding;
    }

    private async Task<AddressFinding> ConnectAsync(
        string member, IReadOnlyDictionary<string, EndPoint> voters, CancellationToken cancellationToken)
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
    private async Task<string?> FindOwnerAsync(
        string member, IReadOnlyDictionary<string, EndPoint> voters, CancellationToken cancellationToken)
    {
        // All start at once, so that a name which hangs does not use up the time of the others.
        var lookups = voters.ToDictionary(voter => voter.Key, voter => ResolveAsync(voter.Value, cancellationToken));
        var wanted = await lookups[member].ConfigureAwait(false);
        foreach (var (other, lookup) in lookups.Where(voter => voter.Key != member))
        {
            var targets = await lookup.ConfigureAwait(false);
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
