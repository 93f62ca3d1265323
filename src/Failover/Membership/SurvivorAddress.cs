using System.Net;
using Failover.Configuration;
using Failover.Elections;
using Failover.Storage;

namespace Failover.Membership;

/// <summary>
/// Chooses the address that a recovery records for the survivor. Its data directory may have been moved to another machine, and every
/// later voter connects to the recorded address.
/// </summary>
/// <param name="settings">The survivor's settings.</param>
/// <param name="store">Rejects the recovery.</param>
/// <param name="isOwn">Finds out whether this process responds at an address.</param>
internal sealed class SurvivorAddress(ClusterSettings settings, RecoveryStore store, Func<EndPoint, Task<bool>> isOwn)
{
    /// <summary>The first handshake of a process can time out on a busy machine.</summary>
    private const int Attempts = 3;

    /// <summary>Returns the survivor as the only voter. The port must be open.</summary>
    /// <exception cref="DataDirectoryException">Its address is unknown.</exception>
    public async Task<Voter> FindAsync(VoterConfiguration voters, CancellationToken cancellationToken)
    {
        var recorded = voters.Members[settings.Self];
        var isGiven = voters.Stored?.Voters.Single(voter => voter.Name == settings.Self).IsAddressGiven == true;
        var configured = settings.ClusterAddress ?? settings.InitialVoters.Members.GetValueOrDefault(settings.Self);
        var address = recorded.Equals(configured) ? recorded
            : await FindRespondingAsync([recorded, configured], cancellationToken).ConfigureAwait(false)

                // Behind NAT a process may be unable to connect to its own address.
                ?? (isGiven ? null : configured)
                ?? throw store.Reject(
                    $"This member does not respond at its recorded address, {EndPointText.Format(recorded)}, so new voters could not " +
                    $"reach it. If it has moved, run 'failover set-address DIRECTORY {settings.Self}=HOST:PORT'. If the address is " +
                    "right, as it can be behind NAT, set Failover:ClusterAddress to it. Then run 'failover recover' again.");

        // Other members may still have the previous address in their settings, and only a given address overrides that.
        return new Voter(settings.Self, EndPointText.Format(address)) { IsAddressGiven = isGiven || !address.Equals(recorded) };
    }

    private async Task<EndPoint?> FindRespondingAsync(EndPoint?[] addresses, CancellationToken cancellationToken)
    {
        foreach (var address in Enumerable.Repeat(addresses, Attempts).SelectMany(attempt => attempt.OfType<EndPoint>()))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (await isOwn(address).ConfigureAwait(false))
            {
                return address;
            }
        }

        return null;
    }
}
