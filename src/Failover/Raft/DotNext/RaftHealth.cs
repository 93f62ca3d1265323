using DotNext.IO.Log;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Raft;

/// <summary>
/// Detects what DotNext does not report: a node or log that has stopped permanently, and elections that fail or repeat because the system
/// is slow (docs/design/raft.md).
/// </summary>
internal sealed class RaftHealth(
    RaftNode node,
    DurableLog log,
    ConsensusSettings settings,
    VoterSet voters,
    ElectionBackoff backoff,
    IReadOnlyDictionary<string, MemberLink> links,
    InboundChannels inbound,
    Func<TimeSpan?> probeThreadPool,
    Action<Exception> fail,
    ILogger logger,
    TimeProvider time)
{
    /// <summary>Enough for the round trips to be measured after startup, when the JIT no longer delays them.</summary>
    private const int ChecksUntilFarApart = 10;

    /// <summary>The first check queues a thread pool probe, and the others let a recovered pool accept connections.</summary>
    private const int ChecksUntilUnreachable = 3;

    /// <summary>
    /// The check interval while there is a leader. Each check costs a dozen context switches. A long interval is safe, because a failed log
    /// acknowledges nothing.
    /// </summary>
    private static readonly TimeSpan StableInterval = TimeSpan.FromSeconds(1);

    /// <summary>Long enough for another voter to open its log and connect.</summary>
    private static readonly TimeSpan UnreachableWarningDelay = TimeSpan.FromSeconds(5);

    private readonly long _began = time.GetTimestamp();
    private int _timesTooFar;
    private int _timesUnreachable;
    private TimeSpan? _probeQueuedAt;

    public IAsyncDisposable Start() => new SupervisedLoop("Raft health", _ => CheckAsync(), time, logger)
    {
        Interval = () => node.Leader is not null && StableInterval > settings.Timing.UpperElectionTimeout
            ? StableInterval
            : settings.Timing.UpperElectionTimeout,
    }.Start();

    private async Task CheckAsync()
    {
        if ((Diagnose() ?? await FindLogFailureAsync().ConfigureAwait(false)) is { } error)
        {
            fail(error);
            return;
        }

        AdaptTimeouts(time.GetElapsedTime(_began));
        WarnIfFarApart();
        WarnIfUnreachable();
        foreach (var link in links.Values)
        {
            link.RefreshRoundTrip();
        }
    }

    private void AdaptTimeouts(TimeSpan now)
    {
        var (factor, hasLeader) = (backoff.Factor, node.Leader is not null);
        var isElectable = !hasLeader && node.MayCampaign && voters.ReachedByQuorum(member => links[member].IsOpen ? 1 : 0) > 0;
        backoff.Tick(now, log.RaftTerm, hasLeader, isElectable);
        if (backoff.Factor != factor)
        {
            logger.PaceChanged(
                settings.Timing.LowerElectionTimeout * backoff.Factor, settings.Timing.UpperElectionTimeout * backoff.Factor);
        }
    }

    /// <summary>
    /// Logs once which settings to raise if a majority is so far away that a member may campaign against a live leader. It judges by the
    /// fastest round trips over several checks, because slower ones may be due to a busy machine.
    /// </summary>
    private void WarnIfFarApart()
    {
        var roundTrip = new TimeSpan(-voters.ReachedByQuorum(
            member => -(links[member].IsOpen ? links[member].FastestRoundTrip : TimeSpan.MaxValue).Ticks));
        var isTooFar = voters.Quorum > 1 && roundTrip > settings.Timing.LowerElectionTimeout && roundTrip < TimeSpan.MaxValue;
        _timesTooFar = isTooFar ? _timesTooFar + 1 : 0;
        if (_timesTooFar == ChecksUntilFarApart)
        {
            var advice = DistanceAdvice.For(roundTrip, settings.Timing);
            logger.MembersAreFarApart(
                (int)roundTrip.TotalMilliseconds,
                advice.RequestTimeout,
                advice.LowerElectionTimeout,
                advice.UpperElectionTimeout,
                advice.Lease);
        }
    }

    private void WarnIfUnreachable()
    {
        // A starved member accepts no connections, although its address is correct.
        var isUnreachable = inbound.MissingFor >= UnreachableWarningDelay && !IsProbeStillWaiting();
        _timesUnreachable = isUnreachable ? _timesUnreachable + 1 : 0;
        if (_timesUnreachable == ChecksUntilUnreachable)
        {
            logger.NoVoterConnects(EndPointText.Format(settings.Members[settings.Self]));
        }
    }

    /// <summary>Whether the thread pool probe of the previous check has not run yet. A timer can overtake the pool's queue.</summary>
    private bool IsProbeStillWaiting()
    {
        var previous = _probeQueuedAt;
        _probeQueuedAt = probeThreadPool();
        return previous is not null && previous == _probeQueuedAt;
    }

    private InvalidOperationException? Diagnose()
    {
        try
        {
            _ = node.ConsensusToken;
            return node.Standby ? new InvalidOperationException("The Raft node left the cluster after an internal failure.") : null;
        }
        catch (Exception error)
        {
            return new InvalidOperationException("The Raft node has stopped after an internal failure.", error);
        }
    }

    /// <summary>
    /// DotNext writes the checkpoint and applies entries in the background. After a failure there it stops applying entries, and throws
    /// only on the next call.
    /// </summary>
    private async ValueTask<Exception?> FindLogFailureAsync()
    {
        try
        {
            // Entry 0 is always applied, so this returns immediately or throws the failure.
            await log.WaitForApplyAsync(0, CancellationToken.None).ConfigureAwait(false);
            return null;
        }
        catch (IntegrityException error)
        {
            return error;
        }
    }
}
