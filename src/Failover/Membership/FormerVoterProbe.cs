using System.Net;
using Failover.Configuration;
using Failover.Storage;
using Failover.Transport;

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

    /// <summary>Runs until it is cancelled; returns at once if this member was never recovered.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var former = store.ReadFormerVoters();
        while (former.Length > 0)
        {
            var current = voters.Value.Members.Values.Select(EndPointText.Format);
            await Task.WhenAll(former.Except(current).Select(address => ProbeAsync(address, stopping)))
                .ConfigureAwait(false);
            await Task.Delay(Interval, timeProvider, stopping).ConfigureAwait(false);
        }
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
