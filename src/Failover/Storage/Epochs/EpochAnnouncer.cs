using Failover.Configuration;

namespace Failover.Storage;

/// <summary>
/// Announces this member's newest storage epoch to the other voters, even if nothing else connects to them (docs/design/storage.md).
/// </summary>
/// <remarks>
/// Every handshake carries storage epochs, but in a stable cluster the next one may be days away. Until then, a rollback of this member's
/// directory would go undetected.
/// </remarks>
internal sealed class EpochAnnouncer(
    EpochRegistry epochs,
    ConsensusSettings settings,
    Func<string, CancellationToken, Task> probe,
    TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>Runs until <paramref name="stopping"/> is cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stopping).ConfigureAwait(false))
        {
            foreach (var member in epochs.FindUnacknowledged(settings.Members.Keys))
            {
                await probe(member, stopping).ConfigureAwait(false);
            }
        }
    }
}
