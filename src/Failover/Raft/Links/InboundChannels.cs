namespace Failover.Raft;

/// <summary>
/// Counts the Raft channels that other voters have opened to this one. Every running voter keeps one open, so having none while this
/// member's own channels work means that its recorded address does not lead to it. Thread-safe.
/// </summary>
internal sealed class InboundChannels(IReadOnlyCollection<MemberLink> links, TimeProvider time)
{
    private long _closedAt = time.GetTimestamp();
    private int _open;

    /// <summary>For how long this member has been connected to another voter while no voter was connected to it.</summary>
    public TimeSpan MissingFor
    {
        get
        {
            if (Volatile.Read(ref _open) > 0 || links.Count == 0)
            {
                return TimeSpan.Zero;
            }

            var (outbound, missing) = (links.Max(link => link.OpenFor), time.GetElapsedTime(Volatile.Read(ref _closedAt)));
            return outbound < missing ? outbound : missing;
        }
    }

    public void OnOpened() => Interlocked.Increment(ref _open);

    public void OnClosed()
    {
        Volatile.Write(ref _closedAt, time.GetTimestamp());
        Interlocked.Decrement(ref _open);
    }
}
