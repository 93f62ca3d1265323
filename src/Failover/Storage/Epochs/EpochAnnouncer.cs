using Failover.Configuration;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Storage;

/// <summary>
/// Announces this member's newest storage epoch to the other voters, even if nothing else connects to them (docs/design/storage.md).
/// </summary>
/// <remarks>
/// Every handshake carries storage epochs, but in a stable cluster the next one may be days away. Until then, a rollback of this member's
/// directory would go undetected.
/// </remarks>
internal sealed class EpochAnnouncer(EpochRegistry epochs, ConsensusSettings settings, Func<string, CancellationToken, Task> probe)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public IAsyncDisposable Start(TimeProvider time, ILogger logger) =>
        new SupervisedLoop("storage epoch announcements", AnnounceAsync, time, logger) { Interval = () => Interval }.Start();

    private async Task AnnounceAsync(CancellationToken stopping)
    {
        foreach (var member in epochs.FindUnacknowledged(settings.Members.Keys))
        {
            await probe(member, stopping).ConfigureAwait(false);
        }
    }
}
