using Failover.Consensus;
using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Operations;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting.Driver;

/// <summary>
/// This member's channel to the coordinator: opens it, reads it, and notices its loss. For the loop thread only, except what arrives.
/// </summary>
internal sealed class CoordinatorLink(
    DriverSettings settings,
    MemberSession session,
    IReplicatedLog log,
    IClusterPort port,
    Inbox inbox,
    ChannelTable channels,
    ClusterFeed feed,
    Func<bool> isStopping,
    TimeProvider timeProvider,
    ILogger logger)
{
    private const int MaxDoublings = 10;

    private int _timeoutsInARow;

    /// <summary>The last coordinator that resigned, whose channel may close at any moment.</summary>
    private string? _resigned;

    /// <summary>
    /// Short at first: where the packet that opens a connection is lost, the system sends it again after a second, and a lease may not have
    /// that long. Longer after each dial that took too long, for a machine that is busy.
    /// </summary>
    private TimeSpan DialTimeout
    {
        get
        {
            var timeout = settings.Session.Timing.Lease / 8 * Math.Pow(2, Math.Min(_timeoutsInARow, MaxDoublings));
            return timeout < settings.CallTimeout ? timeout : settings.CallTimeout;
        }
    }

    /// <summary>Opens a channel to a member, and tells the session of it.</summary>
    public async Task DialAsync(string member)
    {
        IFrameChannel? channel = null;
        var isTimeout = false;
        var (limit, handshakeLimit) = (DialTimeout, settings.Session.Timing.Lease / 2);
        using var timeout = new CancellationTokenSource(limit, timeProvider);
        try
        {
            // Restarting a slow TLS handshake only adds load, so a connected attempt gets more time.
            channel = await port.DialSessionAsync(
                member, timeout.Token, () => timeout.CancelAfter(limit > handshakeLimit ? limit : handshakeLimit));
        }
        catch (Exception error)
        {
            // Whatever it was: a session that heard nothing of it would not dial again.
            logger.DialFailed(member, error.Message);
            isTimeout = error is OperationCanceledException;
        }

        inbox.Post(now =>
        {
            _timeoutsInARow = isTimeout ? _timeoutsInARow + 1 : 0;
            if (channel is null)
            {
                session.DialFailed(member, now);
                return;
            }

            _resigned = null;
            var number = channels.Add(
                channel, session.Received, (closed, reason, _, at) => OnClosed(closed, reason, member, at));
            session.Dialled(member, number, now);
        });
    }

    /// <summary>The coordinator resigned: another can be elected at once.</summary>
    public void OnCoordinatorCeased(string member, long raftTerm)
    {
        _resigned = member;
        log.ReplaceCoordinator(member, raftTerm, RankAfter(member));
    }

    /// <summary>Looks from here at another member's address, because the coordinator asked what this member sees.</summary>
    public async Task LookAsync(string member, string? endPoint)
    {
        var result = await port.ProbeAsync(member, endPoint, CancellationToken.None);
        var address = result.Outcome switch
        {
            ProbeOutcome.Answered => Reachability.Answers,
            ProbeOutcome.Refused => Reachability.Refuses,
            _ => Reachability.Silent,
        };
        inbox.Post(_ => session.Saw(member, address, result.Identity?.Process));
    }

    private void OnClosed(int number, string reason, string member, TimeSpan now)
    {
        if (session.IsOn(number))
        {
            // One that never welcomed this session was no loss: it may have resigned just before.
            var severity = Severity.Of(isStopping() || member == _resigned || !session.IsOpen);
            logger.LostCoordinator(severity, member, reason);
            _ = ReplaceIfCrashedAsync(member, RankAfter(member));
        }

        session.ChannelClosed(number, now);
    }

    /// <summary>Nobody needs to wait for a coordinator whose process has ended.</summary>
    private async Task ReplaceIfCrashedAsync(string coordinator, int rank)
    {
        var result = await port.ProbeAsync(coordinator, CancellationToken.None);
        if (result.Outcome == ProbeOutcome.Refused)
        {
            log.ReplaceCoordinator(coordinator, raftTerm: null, rank);
        }
    }

    private int RankAfter(string coordinator) =>
        Succession.RankOf(settings.Session.Member, coordinator, feed.State.VotersOr(settings.Coordinator.Members), feed.State);
}
