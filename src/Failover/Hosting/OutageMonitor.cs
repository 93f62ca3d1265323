using Failover.Diagnostics;
using Failover.Leases;
using Failover.Membership;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Reports why this member cannot lead: in its status at once, and in the log if the problem lasts. Call one of its checks about once a
/// second, never concurrently.
/// </summary>
internal sealed class OutageMonitor(
    ClusterPortOptions options, ClusterFeed feed, CurrentLease lease, TimeProvider timeProvider, ILogger logger)
{
    /// <summary>The interval between repeated warnings.</summary>
    public static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(10);

    /// <summary>How long a new cluster waits for its remaining members before warning. They are often started one at a time.</summary>
    private static readonly TimeSpan BootstrapTimeout = TimeSpan.FromSeconds(3);

    /// <summary>How long the Raft channels may take to open after a start or a membership change.</summary>
    private static readonly TimeSpan LinkTimeout = TimeSpan.FromSeconds(3);

    /// <summary>How long the probes and links of a process that has just started may fail although its peers are healthy.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    private long _since = timeProvider.GetTimestamp();
    private long? _warnedAt;
    private long? _openedAt;
    private bool _hasHadSession;
    private bool? _wasVoter;
    private IReadOnlyList<string> _awaited = [];

    /// <summary>Probes the other voters; see <see cref="PeerStatusProbe"/>.</summary>
    public required Func<CancellationToken, Task<IReadOnlyList<PeerFinding>>> ProbeOthers { get; init; }

    /// <summary>Probes one voter's address.</summary>
    public required Func<string, CancellationToken, Task<ProbeResult>> Probe { get; init; }

    /// <summary>Returns whether the Raft channels to and from a voter are both open.</summary>
    public required Func<string, bool> IsLinkedTo { get; init; }

    /// <summary>Returns whether this member's port and log have started. No voter can link to it before that.</summary>
    public required Func<bool> IsOpen { get; init; }

    /// <summary>Returns the members that a new cluster still needs in order to bootstrap; empty afterwards.</summary>
    public required Func<IReadOnlyList<string>> Awaited { get; init; }

    /// <summary>Returns this member's own problem as a clause that follows its name, or null.</summary>
    public required Func<string?> OwnProblem { get; init; }

    /// <summary>A voter gets at least two leases to find the next coordinator before a warning is logged.</summary>
    public TimeSpan LeaseDuration { get; init; }

    private bool HasSession => lease.Value is not null;

    private double Seconds => timeProvider.GetElapsedTime(_since).TotalSeconds;

    /// <summary>Probes the other voters while this voter has no session (events 3030, 3031 and 3033).</summary>
    public async Task CheckVoterAsync(CancellationToken cancellationToken)
    {
        RestartIfRoleChanged(isVoter: true);
        if (HasSession)
        {
            _hasHadSession = true;
            Restart();
            Publish(null);
            return;
        }

        var awaited = Awaited();
        if (!awaited.SequenceEqual(_awaited))
        {
            _awaited = awaited;
            Restart();
        }

        var outageDelay = 2 * LeaseDuration > WarnAfter ? 2 * LeaseDuration : WarnAfter;
        var isDue = TakeWarning(awaited.Count > 0 ? BootstrapTimeout : outageDelay);

        // Decided before the probes, because one that began during the start may time out after it.
        var isStarting = awaited.Count == 0 && IsStarting();
        var findings = await ProbeOthers(cancellationToken).ConfigureAwait(false);
        if (awaited.Count == 0 && timeProvider.GetElapsedTime(_since) >= LinkTimeout)
        {
            findings = [.. findings.Select(CheckLink)];
        }

        Publish(isStarting && MayHaveMajority(findings) ? null : Describe(findings, Awaited()));
        if (isDue && !HasSession)
        {
            Warn(findings);
        }
    }

    /// <summary>Checks whether this non-voting member follows a voter and can reach the coordinator (events 2407 and 4050).</summary>
    public async Task CheckNonVoterAsync(NonVoterLog log, CancellationToken cancellationToken)
    {
        RestartIfRoleChanged(isVoter: false);
        if (log.Problem is { } problem)
        {
            Publish(new Outage($"No member to join: {problem}"));
            if (TakeWarning(WarnAfter))
            {
                logger.NobodyToJoin(Seconds, problem);
            }
        }
        else if (!HasSession
            && feed.Coordinator is { } coordinator
            && options.Voters.Value.AddressOf(coordinator) is { Length: > 0 } address
            && (await Probe(coordinator, cancellationToken).ConfigureAwait(false)).Outcome != ProbeOutcome.Answered)
        {
            Publish(new Outage($"This member cannot reach coordinator {coordinator} at {address}, so it cannot lead."));
            if (TakeWarning(WarnAfter))
            {
                logger.CoordinatorUnreachable(coordinator, address, Seconds);
            }
        }
        else
        {
            Publish(log.Outage);
            Restart();
        }
    }

    /// <summary>Describes a missing majority and which members to start; null if enough members respond.</summary>
    public static Outage? Describe(IReadOnlyList<PeerFinding> others, IReadOnlyList<string> awaited)
    {
        if (awaited.Count > 0)
        {
            return new Outage($"This cluster has not bootstrapped: it is waiting for {string.Join(", ", awaited)}. " +
                "It bootstraps when all its voters are running with the same voter set.");
        }

        string[] missing = [.. others.Where(finding => !finding.Responds).Select(finding => finding.Member)];
        var lacking = VoterSet.QuorumOf(others.Count + 1) - (others.Count + 1 - missing.Length);
        if (lacking <= 0)
        {
            return DescribeMissingLinks(others, missing);
        }

        var (cause, toStart) = missing is [var only]
            ? ($"{only} is not responding", "it")
            : ($"{string.Join(", ", missing[..^1])} and {missing[^1]} are not responding",
                lacking == 1 ? "one of them" : $"{lacking} of them");
        return new Outage($"No majority: {cause}. No member can lead or be promoted. Start {toStart}.", missing);
    }

    /// <summary>Describes a majority that responds, but has no links; null if enough voters have one.</summary>
    private static Outage? DescribeMissingLinks(IReadOnlyList<PeerFinding> others, string[] missing)
    {
        if (others.Count(finding => finding.IsReachable) + 1 >= VoterSet.QuorumOf(others.Count + 1))
        {
            return null;
        }

        var unlinked = string.Join(", ", others.Where(finding => finding.IsUnlinked).Select(finding => finding.Member));
        return new Outage(
            $"No majority: this member has no link to {unlinked}. Check that DNS and firewalls let the voters connect in both directions.",
            missing);
    }

    /// <summary>Whether a majority remains without the voters that are certainly down.</summary>
    private static bool MayHaveMajority(IReadOnlyList<PeerFinding> others) =>
        others.Count(finding => !finding.IsRefused) + 1 >= VoterSet.QuorumOf(others.Count + 1);

    /// <summary>Whether a failed probe or a missing link may still be caused by this member's own start.</summary>
    private bool IsStarting()
    {
        _openedAt ??= IsOpen() ? timeProvider.GetTimestamp() : null;
        return !_hasHadSession && (_openedAt is not { } openedAt || timeProvider.GetElapsedTime(openedAt) < StartTimeout);
    }

    /// <summary>A voter responds to a probe even if it cannot connect back, and then it accepts no Raft channel either.</summary>
    private PeerFinding CheckLink(PeerFinding finding)
    {
        if (!finding.Responds || IsLinkedTo(finding.Member))
        {
            return finding;
        }

        var address = options.Voters.Value.AddressOf(options.Self);
        return finding with
        {
            IsUnlinked = true,
            Description = $"{finding.Description} has no link to this member: check that it can resolve and reach {address}",
        };
    }

    private void Publish(Outage? outage)
    {
        outage = HasSession ? null : outage;
        if (outage != feed.Outage)
        {
            feed.Outage = outage;
            feed.Signal();
        }
    }

    private void Restart() => (_since, _warnedAt) = (timeProvider.GetTimestamp(), null);

    private void RestartIfRoleChanged(bool isVoter)
    {
        if (_wasVoter == !isVoter)
        {
            Restart();
        }

        _wasVoter = isVoter;
    }

    /// <summary>Returns whether a warning is due, and if so, schedules the next one.</summary>
    private bool TakeWarning(TimeSpan delay)
    {
        var isDue = _warnedAt is { } warnedAt
            ? timeProvider.GetElapsedTime(warnedAt) >= RepeatAfter
            : timeProvider.GetElapsedTime(_since) >= delay;
        _warnedAt = isDue ? timeProvider.GetTimestamp() : _warnedAt;
        return isDue;
    }

    private void Warn(IReadOnlyList<PeerFinding> findings)
    {
        if (_awaited.Count > 0)
        {
            var missing = findings.Where(finding => _awaited.Contains(finding.Member)).Select(finding => finding.Description);
            logger.NotBegun(Seconds, string.Join(", ", _awaited), string.Join("; ", missing));
            return;
        }

        var own = OwnProblem() is { } problem ? $"{options.Self}, this member: {problem}" : null;
        var others = string.Join("; ", findings.Select(finding => finding.Description).Prepend(own).OfType<string>());
        if (feed.Coordinator is { } coordinator && coordinator != options.Self)
        {
            logger.NoSession(Seconds, coordinator, others);
            return;
        }

        var (voters, reachable) = (options.Members.Count, findings.Count(finding => finding.IsReachable) + 1);
        logger.NoCoordinator(
            Seconds, VoterSet.QuorumOf(voters), voters, reachable, others.Length > 0 ? others : "This machine may be too busy");
    }
}
