using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Membership;
using Failover.Operations;
using Failover.Raft;
using Failover.Sessions;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>Opens and reads this member's channel to the coordinator, and detects its loss. Call it on the loop thread only.</summary>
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
    /// Short at first, because the OS retransmits a lost SYN only after a second, and the lease may not last that long. It doubles after
    /// each timeout, to allow for a busy machine.
    /// </summary>
    private TimeSpan DialTimeout
    {
        get
        {
            var timeout = settings.Session.Timing.Lease / 8 * Math.Pow(2, Math.Min(_timeoutsInARow, MaxDoublings));
            return timeout < settings.CallTimeout ? timeout : settings.CallTimeout;
        }
    }

    /// <summary>Opens a channel to a member, and reports the result to the session.</summary>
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
                member, timeout.Token, () => timeout.CancelAfter(limit > handshakeLimit ? limit : handshakeLimit)).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // Catch everything, because the session does not reconnect until it is notified of the failure.
            logger.DialFailed(member, error.Message);
            isTimeout = error is OperationCanceledException;
        }

        inbox.Post(now =>
        {
            _timeoutsInARow = isTimeout ? _timeoutsInARow + 1 : 0;
            if (channel is null)
            {
                session.ConnectFailed(member, now);
                return;
            }

            _resigned = null;
            var number = channels.Add(
                channel, session.Received, (closed, reason, _, at) => OnClosed(closed, reason, member, at));
            session.Connected(member, number, now);
        });
    }

    /// <summary>Starts a Raft election at once, because the coordinator has resigned.</summary>
    public void OnCoordinatorCeased(string member, long raftTerm)
    {
        _resigned = member;
        log.ReplaceCoordinator(member, raftTerm, RankAfter(member));
    }

    /// <summary>Probes another member's address on behalf of the coordinator.</summary>
    public async Task LookAsync(string member, string? endPoint)
    {
        var result = await port.ProbeAsync(member, endPoint, CancellationToken.None).ConfigureAwait(false);
        var address = result.Outcome switch
        {
            ProbeOutcome.Answered => Reachability.Answers,
            ProbeOutcome.Refused => Reachability.Refuses,
            _ => Reachability.Silent,
        };
        inbox.Post(_ => session.Probed(member, address, result.Identity?.Process));
    }

    private void OnClosed(int number, string reason, string member, TimeSpan now)
    {
        if (session.IsOn(number))
        {
            // Losing a coordinator that never accepted this session is expected, because it may have just resigned.
            var severity = Severity.Of(isStopping() || member == _resigned || !session.IsOpen);
            logger.LostCoordinator(severity, member, reason);
            _ = ReplaceIfCrashedAsync(member, RankAfter(member));
        }

        session.ChannelClosed(number, now);
    }

    /// <summary>Skips the Raft election timeout if the coordinator's process has exited.</summary>
    private async Task ReplaceIfCrashedAsync(string coordinator, int rank)
    {
        var result = await port.ProbeAsync(coordinator, CancellationToken.None).ConfigureAwait(false);
        if (result.Outcome == ProbeOutcome.Refused)
        {
            log.ReplaceCoordinator(coordinator, raftTerm: null, rank);
        }
    }

    private int RankAfter(string coordinator) =>
        Succession.RankOf(settings.Session.Member, coordinator, feed.State.VotersOr(settings.Coordinator.Members), feed.State);
}
