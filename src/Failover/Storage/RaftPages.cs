namespace Failover.Storage;

/// <summary>The numbers of the page files that a log had at one instant.</summary>
internal sealed record RaftPages(IReadOnlySet<long> Data, IReadOnlySet<long> Metadata)
{
    /// <summary>
    /// Whether a page was created since an earlier listing, so that the directories need a flush. The highest number does not show that,
    /// because a log that is reopened after a received snapshot numbers its data pages from 0 again.
    /// </summary>
    public bool HasNewPageSince(RaftPages? earlier) =>
        earlier is null || !Data.IsSubsetOf(earlier.Data) || !Metadata.IsSubsetOf(earlier.Metadata);
}
