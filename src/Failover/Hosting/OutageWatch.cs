using Failover.Membership;
using Failover.Sessions;
using Failover.Transport;

namespace Failover.Hosting;

/// <summary>
/// Checks whether a majority is available while this member has no session, so that its status can name the members to start.
/// </summary>
/// <param name="hasSession">Whether this member has a session with the coordinator.</param>
/// <param name="askOthers">Probes all other members; see <see cref="PeerStatusProbe"/>.</param>
/// <param name="feed">Receives the result.</param>
internal sealed class OutageWatch(
    Func<bool> hasSession, Func<CancellationToken, Task<IReadOnlyList<PeerFinding>>> askOthers, ClusterFeed feed)
{
    /// <summary>The members that a new cluster needs in order to bootstrap; empty afterwards.</summary>
    public Func<IReadOnlyList<string>> Awaited { get; init; } = () => [];

    /// <summary>To be called about once a second, never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var outage = hasSession() ? null : Describe(await askOthers(cancellationToken).ConfigureAwait(false), Awaited());
        outage = hasSession() ? null : outage;
        if (outage != feed.Outage)
        {
            feed.Outage = outage;
            feed.Signal();
        }
    }

    /// <summary>Describes a missing majority and which members to start; null if enough members respond.</summary>
    /// <param name="others">The results of probing the other members.</param>
    /// <param name="awaited">The members that a new cluster needs in order to bootstrap.</param>
    public static string? Describe(IReadOnlyList<PeerFinding> others, IReadOnlyList<string> awaited)
    {
        if (awaited.Count > 0)
        {
            return $"This cluster has not bootstrapped: it is waiting for {string.Join(", ", awaited)}. " +
                "It bootstraps when all its voters are running with the same voter set.";
        }

        string[] missing = [.. others.Where(finding => !finding.Answers).Select(finding => finding.Member)];
        var present = others.Count + 1 - missing.Length;
        var lacking = VoterSet.QuorumOf(others.Count + 1) - present;
        if (lacking <= 0)
        {
            return null;
        }

        var (who, whom) = missing is [var only]
            ? ($"{only} is not responding", "it")
            : ($"{string.Join(", ", missing[..^1])} and {missing[^1]} are not responding",
                lacking == 1 ? "one of them" : $"{lacking} of them");
        return $"No majority: {who}. No member can lead or be promoted. Start {whom}.";
    }
}
