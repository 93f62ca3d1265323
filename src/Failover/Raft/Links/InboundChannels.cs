using System.Collections.Concurrent;

namespace Failover.Raft;

/// <summary>
/// Counts the Raft channels that other voters have opened to this one. Every running voter keeps one open, so having none while this
/// member's own channels work means that its recorded address does not lead to it. Thread-safe.
/// </summary>
internal sealed class InboundChannels(IReadOnlyCollection<MemberLink> links, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, int> _openByMember = new(StringComparer.Ordinal);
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

    /// <summary>Whether a voter's channel to this member is open, and so is this member's channel to that voter.</summary>
    public bool IsLinkedTo(string voter) => _openByMember.GetValueOrDefault(voter) > 0 && HasChannelTo(voter);

    /// <inheritdoc cref="IReplicatedLog.HasChannelTo" />
    public bool HasChannelTo(string voter) => links.Any(link => link.Member == voter && link.IsOpen);

    public void OnOpened(string member)
    {
        _openByMember.AddOrUpdate(member, 1, static (_, open) => open + 1);
        Interlocked.Increment(ref _open);
    }

    public void OnClosed(string member)
    {
        _openByMember.AddOrUpdate(member, 0, static (_, open) => open - 1);
        Volatile.Write(ref _closedAt, time.GetTimestamp());
        Interlocked.Decrement(ref _open);
    }
}
