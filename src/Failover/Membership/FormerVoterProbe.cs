using System.Net;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Storage;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Membership;

/// <summary>Exchanges handshakes with the voters that a recovery has left behind, in case they return.</summary>
/// <remarks>
/// Two members that were recovered separately have no other reason to connect, and would both lead forever. The handshake alone resolves
/// this: the side with the lower term floor abandons its history.
/// </remarks>
internal sealed class FormerVoterProbe(
    RecoveryStore store,
    CurrentVoters voters,
    Func<EndPoint, CancellationToken, Task<IFrameChannel>> connect,
    TimeProvider timeProvider)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private string[]? _former;

    /// <summary>Starts the probes, which do nothing if this member was never recovered.</summary>
    public IAsyncDisposable Start(ILogger logger) => new SupervisedLoop("former voter probes", ProbeAllAsync, timeProvider, logger)
    {
        Interval = () => Interval,
        StartsImmediately = true,
    }.Start();

    private Task ProbeAllAsync(CancellationToken stopping)
    {
        _former ??= store.ReadFormerVoters();
        var current = voters.Value.Members.Values.Select(EndPointText.Format);
        return Task.WhenAll(_former.Except(current).Select(address => ProbeAsync(address, stopping)));
    }

    private async Task ProbeAsync(string address, CancellationToken stopping)
    {
        try
        {
            if (MemberAddress.TryParse(address, out var parsed, out _))
            {
                await (await connect(parsed.EndPoint, stopping).ConfigureAwait(false)).DisposeAsync().ConfigureAwait(false);
            }
        }
        catch (IOException)
        {
            // Expected: it is still gone, or it has stopped serving.
        }
    }
}
