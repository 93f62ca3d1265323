using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Operations;
using Failover.Raft;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>Opens and reads this member's channel to the coordinator, and detects its loss. Call it on the loop thread only.</summary>
internal sealed class CoordinatorLink(DriverContext context, IClusterPort port, ILogger logger)
{
    private const int MaxDoublings = 10;

    private int _consecutiveTimeouts;

    /// <summary>The last coordinator that resigned, whose channel may close at any moment.</summary>
    private string? _resigned;

    /// <summary>Raised on any thread with the arguments of <see cref="IReplicatedLog.ReplaceCoordinator"/>.</summary>
    public event Action<string, long?, int>? CoordinatorLost;

    /// <summary>
    /// Short at first, because the OS retransmits a lost SYN only after a second, and the lease may not last that long. It doubles after
    /// each timeout, to allow for a busy machine.
    /// </summary>
    private TimeSpan ConnectTimeout
    {
        get
        {
            var timeout = context.Settings.Session.Timing.Lease / 8 * Math.Pow(2, Math.Min(_consecutiveTimeouts, MaxDoublings));
            return timeout < context.Settings.CallTimeout ? timeout : context.Settings.CallTimeout;
        }
    }

    /// <summary>Opens a channel to a member, and reports the result to the session.</summary>
    public async Task ConnectAsync(string member)
    {
        IFrameChannel? channel = null;
        var isTimeout = false;
        var (limit, handshakeLimit) = (ConnectTimeout, context.Settings.Session.Timing.Lease / 2);
        using var timeout = new CancellationTokenSource(limit, context.TimeProvider);
        try
        {
            // Restarting a slow TLS handshake only adds load, so a connected attempt gets more time.
            channel = await port.ConnectSessionAsync(
                member, timeout.Token, () => timeout.CancelAfter(limit > handshakeLimit ? limit : handshakeLimit)).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // Catch everything, because the session does not reconnect until it is notified of the failure.
            logger.DialFailed(member, error.Message);
            isTimeout = error is OperationCanceledException;
        }

        context.Inbox.Post(now =>
        {
            _consecutiveTimeouts = isTimeout ? _consecutiveTimeouts + 1 : 0;
            if (channel is null)
            {
                context.Session.ConnectFailed(member, now);
                return;
            }

            _resigned = null;
            var number = context.Channels.Add(
                channel, context.Session.Received, (closed, reason, _, at) => OnClosed(closed, reason, member, at));
            context.Session.Connected(member, number, now);
        });
    }

    /// <summary>Starts a Raft election at once, because the coordinator has resigned.</summary>
    public void OnCoordinatorSteppedDown(string member, long raftTerm)
    {
        _resigned = member;
        CoordinatorLost?.Invoke(member, raftTerm, RankAfter(member));
    }

    /// <summary>Probes another member's address on behalf of the coordinator.</summary>
    public async Task ProbeAsync(string member, string? endPoint)
    {
        var result = await port.ProbeAsync(member, endPoint, CancellationToken.None).ConfigureAwait(false);
        var address = result.Outcome switch
        {
            ProbeOutcome.Answered => Reachability.Answers,
            ProbeOutcome.Refused => Reachability.Refuses,
            _ => Reachability.Silent,
        };
        context.Inbox.Post(_ => context.Session.Probed(member, address, result.Identity?.Process));
    }

    private void OnClosed(int number, string reason, string member, TimeSpan now)
    {
        if (context.Session.IsOn(number))
        {
            // Losing a coordinator that never accepted this session is expected, because it may have just resigned.
            var severity = Severity.OfRoutine(context.IsStopping || member == _resigned || !context.Session.IsOpen);
            logger.LostCoordinator(severity, member, reason);
            ReplaceIfCrashedAsync(member, RankAfter(member)).Discard(logger);
        }

        context.Session.ChannelClosed(number, now);
    }

    /// <summary>Skips the Raft election timeout if the coordinator's process has exited.</summary>
    private async Task ReplaceIfCrashedAsync(string coordinator, int rank)
    {
        var result = await port.ProbeAsync(coordinator, CancellationToken.None).ConfigureAwait(false);
        if (result.Outcome == ProbeOutcome.Refused)
        {
            CoordinatorLost?.Invoke(coordinator, null, rank);
        }
    }

    private int RankAfter(string coordinator) => Succession.RankOf(context.Self, coordinator, context.Voters, context.Feed.State);
}
