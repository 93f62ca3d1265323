using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>Logs why this member is not participating in the cluster, after an initial delay and then at long intervals.</summary>
/// <param name="options">Identifies this member and the voters.</param>
/// <param name="coordinator">Returns the known coordinator, or null.</param>
/// <param name="hasSession">Whether this member has a session with the coordinator.</param>
/// <param name="askOthers">Probes all other members; see <see cref="PeerStatusProbe"/>.</param>
/// <param name="ownProblem">Returns this member's own problem as a clause that follows its name, or null.</param>
/// <param name="patience">How long joining, or finding the next coordinator, may take before a warning is logged.</param>
/// <param name="timeProvider">Measures the delays.</param>
/// <param name="logger">Receives event ids 3030, 3031 and 3033.</param>
internal sealed class JoinReporter(
    ClusterPortOptions options,
    Func<string?> coordinator,
    Func<bool> hasSession,
    Func<CancellationToken, Task<IReadOnlyList<PeerFinding>>> askOthers,
    Func<string?> ownProblem,
    TimeSpan patience,
    TimeProvider timeProvider,
    ILogger logger)
{
    /// <summary>The interval between repeated warnings.</summary>
    public static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(5);

    /// <summary>How long a new cluster waits for its remaining members before warning. They are often started one at a time.</summary>
    private static readonly TimeSpan BootstrapTimeout = TimeSpan.FromSeconds(3);

    private long _aloneSince = timeProvider.GetTimestamp();
    private long? _warnedAt;
    private IReadOnlyList<string> _awaited = [];

    /// <summary>The members that a new cluster still needs in order to bootstrap; empty afterwards.</summary>
    public Func<IReadOnlyList<string>> Awaited { get; init; } = () => [];

    /// <summary>Logs a warning if one is due. Call about once per second, and never concurrently.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        if (hasSession())
        {
            _aloneSince = timeProvider.GetTimestamp();
            _warnedAt = null;
            return;
        }

        if (Awaited() is var awaited && !awaited.SequenceEqual(_awaited))
        {
            _awaited = awaited;
            _aloneSince = timeProvider.GetTimestamp();
            _warnedAt = null;
        }

        if (timeProvider.GetElapsedTime(_aloneSince) < (awaited.Count > 0 ? BootstrapTimeout : patience)
            || (_warnedAt is { } warnedAt && timeProvider.GetElapsedTime(warnedAt) < RepeatAfter))
        {
            return;
        }

        _warnedAt = timeProvider.GetTimestamp();
        var findings = await askOthers(cancellationToken).ConfigureAwait(false);
        if (!hasSession())
        {
            Warn(findings, timeProvider.GetElapsedTime(_aloneSince).TotalSeconds);
        }
    }

    private void Warn(IReadOnlyList<PeerFinding> findings, double seconds)
    {
        if (_awaited.Count > 0)
        {
            var missing = findings.Where(finding => _awaited.Contains(finding.Member)).Select(finding => finding.Description);
            logger.NotBegun(seconds, string.Join(", ", _awaited), string.Join("; ", missing));
            return;
        }

        var own = ownProblem() is { } problem ? $"{options.Self}, this member: {problem}" : null;
        var others = string.Join("; ", findings.Select(finding => finding.Description).Prepend(own).OfType<string>());
        if (coordinator() is { } known && known != options.Self)
        {
            logger.NoSession(seconds, known, others);
            return;
        }

        var needed = VoterSet.QuorumOf(options.Members.Count);
        var present = findings.Count(finding => finding.Answers) + 1;
        logger.NoCoordinator(seconds, needed, options.Members.Count, present, others.Length > 0 ? others : "This machine may be too busy");
    }
}
