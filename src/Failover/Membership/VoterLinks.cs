using Failover.Transport;

namespace Failover.Membership;

/// <summary>
/// Finds the voters that are up but have no link, which is a Raft channel in each direction. A session needs only the coordinator, so
/// two followers can lack one unnoticed until they have to elect its successor.
/// </summary>
internal sealed class VoterLinks(
    ClusterPortOptions options, ClusterFeed feed, Func<string, bool> isLinked, Func<string, CancellationToken, Task> probe)
{
    private int _known;

    private IEnumerable<string> Others => options.Members.Keys.Where(voter => voter != options.Self);

    /// <summary>Returns the missing links by the voter that found them. This voter's own are always current. Thread-safe.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> FindMissing()
    {
        var own = FindOwn();
        return own.Length == 0 ? options.Links.Received : options.Links.Received.SetItem(options.Self, own);
    }

    /// <summary>Reports this voter's missing links to the other voters. To be called about once a second, never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var reports = options.Links;
        var hasReported = reports.Own.Count > 0;
        reports.Own = FindOwn();
        reports.Age();

        var known = FindMissing().Sum(report => report.Value.Count);
        if (known != _known)
        {
            _known = known;
            feed.Signal();
        }

        // The probe's handshake carries the report, or withdraws it. A healthy cluster sends nothing.
        if (hasReported || reports.Own.Count > 0)
        {
            await Task.WhenAll(Others.Where(isLinked).Select(voter => probe(voter, cancellationToken))).ConfigureAwait(false);
        }
    }

    private string[] FindOwn()
    {
        var state = feed.State;
        return [.. Others.Where(voter => state.SessionOf(voter) is not null && !isLinked(voter))];
    }
}
