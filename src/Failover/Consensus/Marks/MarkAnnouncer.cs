namespace Failover.Consensus;

/// <summary>Announces this member's newest mark to the others, even where nothing else connects to them (docs/design/storage.md).</summary>
/// <remarks>
/// Every handshake carries marks, but in a calm cluster the next one may be days away. Until then an older copy of this member's directory
/// would not be noticed.
/// </remarks>
/// <param name="marks">Knows who is unaware.</param>
/// <param name="settings">The cluster as this member sees it.</param>
/// <param name="probe">Makes a handshake with a member, by name, and does not throw when it fails.</param>
/// <param name="time">What the interval runs on.</param>
internal sealed class MarkAnnouncer(
    MarkBook marks,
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
            foreach (var member in marks.Unaware(settings.Members.Keys))
            {
                await probe(member, stopping).ConfigureAwait(false);
            }
        }
    }
}
