using Failover.Coordination;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Leases;
using Failover.Raft;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Shared;
using Failover.Transport;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Passes session messages to the core's coordinator, and executes its outputs. Slow operations are started here, and their results return
/// through the inbox. For the loop thread only.
/// </summary>
internal sealed class CoordinatorRole(
    DriverContext context,
    IReplicatedLog log,
    IClusterPort port,
    ThreadPoolMonitor threadPool,
    PromotionPolicyInvoker policies,
    Func<CoordinatorOutput.ProbeAddresses, Task<IReadOnlyDictionary<string, AddressFinding>>> probeAddresses,
    ILogger logger)
{
    /// <summary>
    /// How long a member that is not the coordinator delays a probe, which leaves the CPU to the coordinator and the next leader. A member
    /// that becomes the coordinator during this delay has to wait for its probe.
    /// </summary>
    private static readonly TimeSpan ProbeDelay = TimeSpan.FromMilliseconds(25);

    private readonly Coordinator _coordinator = context.Coordinator;

    /// <summary>Cancels the idle connections that watch other processes.</summary>
    private readonly Dictionary<ProcessAddress, CancellationTokenSource> _watches = [];

    private readonly Func<string, bool> _hasRaftChannel = log.HasChannelTo;

    /// <summary>The result of the last <see cref="CheckStarvation"/>. Thread-safe.</summary>
    public bool NeedsSuccessor
    {
        get => Volatile.Read(ref field);
        private set => Volatile.Write(ref field, value);
    }

    /// <summary>Accepts the session channels of other members until the port closes.</summary>
    public async Task AcceptAsync()
    {
        await foreach (var channel in port.AcceptedSessions.ReadAllAsync().ConfigureAwait(false))
        {
            context.Inbox.Post(_ => context.Channels.Add(channel, OnMemberMessage, OnMemberGone));
        }
    }

    /// <summary>Executes one output of the coordinator.</summary>
    public void Execute(CoordinatorOutput output)
    {
        switch (output)
        {
            case CoordinatorOutput.Propose propose:
                ProposeAsync(propose).Discard(logger);
                break;
            case CoordinatorOutput.RaftRoundTrip roundTrip:
                ConfirmLeadershipAsync(roundTrip).Discard(logger);
                break;
            case CoordinatorOutput.Probe probe:
                ProbeAsync(probe).Discard(logger);
                break;
            case CoordinatorOutput.ProbeAddresses request:
                ProbeAddressesAsync(request).Discard(logger);
                break;
            case CoordinatorOutput.Watch watch:
                Watch(watch.Process);
                break;
            case CoordinatorOutput.Unwatch unwatch when _watches.Remove(unwatch.Process, out var watching):
                watching.Cancel();
                break;
            case CoordinatorOutput.StepDown stepDown:
                StepDownAsync().Discard(logger);
                logger.SteppedDown(stepDown.RaftTerm);
                break;
            case CoordinatorOutput.EvaluatePolicy evaluation:
                EvaluatePolicyAsync(evaluation).Discard(logger);
                break;
            case CoordinatorOutput.Send send:
                context.Channels.Send(send.Channel, send.Message);
                break;
            case CoordinatorOutput.NamesDifferInCase names:
                logger.NamesDifferInCase(names.Warning);
                break;
            case CoordinatorOutput.ElectionHidesGroup hiding:
                logger.ElectionHidesGroup(hiding.Election);
                break;
            case CoordinatorOutput.CloseChannel close:
                context.Channels.Close(close.Channel);
                break;
        }
    }

    /// <summary>Publishes whether this coordinator should resign. Its own renewals cause a call in every renewal interval.</summary>
    public void CheckStarvation() => NeedsSuccessor =
        _coordinator.IsLeading && threadPool.CreateReport() is { } own && _coordinator.NeedsSuccessor(own, _hasRaftChannel, context.Now);

    /// <summary>Closes the idle connections, which would otherwise be retried forever. Called when the loop ends.</summary>
    public void Stop()
    {
        foreach (var watching in _watches.Values)
        {
            watching.Cancel();
        }
    }

    private void Watch(ProcessAddress process)
    {
        var watching = new CancellationTokenSource();
        _watches.Add(process, watching);
        port.WatchAsync(new PeerIdentity(process.Member, process.Process), process.EndPoint, Ended, watching.Token).Discard(logger);

        void Ended() => context.Inbox.Post(now => _coordinator.WatchEnded(process, now));
    }

    private void OnMemberMessage(int number, SessionMessage message, TimeSpan now)
    {
        if (message is SessionMessage.Hello hello && context.Channels.Find(number) is { } channel)
        {
            var claimed = new PeerIdentity(hello.Session.Id.Member, hello.Session.Process);
            if (claimed != channel.Remote)
            {
                logger.GreetingMismatch(channel.Remote.Member, claimed.Member);
                context.Channels.Close(number);
                return;
            }

            // Do not trust the address in the message, or a member could direct probes to any host.
            message = hello with { Session = hello.Session with { EndPoint = channel.EndPoint } };
        }

        _coordinator.Received(number, message, now);
    }

    private void OnMemberGone(int number, string reason, string member, TimeSpan now)
    {
        if (_coordinator.IsLeading)
        {
            logger.MemberDisconnected(member, reason);
        }

        _coordinator.Disconnected(number, now);
    }

    private async Task ProposeAsync(CoordinatorOutput.Propose propose)
    {
        var entry = new LogEntry(context.Self, context.TimeProvider.GetUtcNow(), propose.Commands)
        {
            Origin = context.Feed.State.Origin is null ? Guid.NewGuid().ToString("N") : null,
        };
        var isApplied = false;
        using var timeout = new CancellationTokenSource(context.Settings.CallTimeout, context.TimeProvider);
        Failpoints.Reach(Failpoint.Proposing);
        Failpoints.Proposing?.Invoke(propose.Commands);
        try
        {
            await log.ProposeAsync(CoreCodec.Encode(entry), propose.RaftTerm, timeout.Token).ConfigureAwait(false);
            isApplied = true;
            Failpoints.Reach(Failpoint.Proposed);
        }
        catch (Exception error) when (error is NotCoordinatorException or OperationCanceledException)
        {
            logger.EntryRefused(Severity.OfRoutine(context.IsStopping), error.Message);
        }
        catch (Exception error)
        {
            // The entry was not appended. The coordinator must still be notified, or it would never propose again.
            logger.EntryFailed(error);
        }

        context.Inbox.Post(now => _coordinator.Proposed(propose.Proposal, isApplied, now));
    }

    private async Task ConfirmLeadershipAsync(CoordinatorOutput.RaftRoundTrip roundTrip)
    {
        var isConfirmed = false;
        using var timeout = new CancellationTokenSource(context.Settings.CallTimeout, context.TimeProvider);
        try
        {
            isConfirmed = await log.ConfirmLeadershipAsync(roundTrip.RaftTerm, roundTrip.IsUrgent, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            // Any failure counts as not confirmed. Once the coordinator is notified, the next renewal retries.
            logger.LogIfUnexpected(error);
        }

        context.Inbox.Post(now =>
        {
            if (log.AreElectionsSlow)
            {
                _coordinator.PostponeStepDown(now);
            }

            _coordinator.RoundTripEnded(roundTrip.Id, isConfirmed, now);
        });
    }

    private async Task StepDownAsync()
    {
        using var timeout = new CancellationTokenSource(context.Settings.CallTimeout, context.TimeProvider);
        try
        {
            await log.ResignAsync(timeout.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // This member remains the coordinator, and retries in a later Raft term.
        }
    }

    private async Task ProbeAsync(CoordinatorOutput.Probe probe)
    {
        if (probe.Member == context.Self && context.Voters.Count == 1)
        {
            // The only voter needs no probe, and its port may be an ephemeral one. The data directory is locked by one process at a time,
            // so the previous process has exited.
            var self = new ProbeResponse(false, context.Settings.Session.Process, SessionState.LocalEndPoint);
            context.Inbox.Post(now => _coordinator.Probed(probe.Id, self, now));
            return;
        }

        if (!_coordinator.IsLeading)
        {
            await Task.Delay(ProbeDelay, context.TimeProvider).ConfigureAwait(false);
        }

        var result = await port.ProbeAsync(probe.Member, probe.EndPoint, CancellationToken.None).ConfigureAwait(false);
        var process = result.Identity is { } identity && identity.Member == probe.Member ? identity.Process : (Guid?)null;
        logger.Probed(probe.Member, result.Outcome.ToString());
        context.Inbox.Post(now =>
            _coordinator.Probed(probe.Id, new ProbeResponse(result.Outcome == ProbeOutcome.Refused, process, result.EndPoint), now));
    }

    private async Task ProbeAddressesAsync(CoordinatorOutput.ProbeAddresses request)
    {
        // Off the driver's thread, because TLS handshakes use a lot of CPU.
        var findings = await Task.Run(() => probeAddresses(request)).ConfigureAwait(false);
        context.Inbox.Post(now => _coordinator.AddressesProbed(request.Id, findings, now));
    }

    private async Task EvaluatePolicyAsync(CoordinatorOutput.EvaluatePolicy evaluation)
    {
        if (!policies.Has(evaluation.Policy))
        {
            context.Inbox.Post(now => _coordinator.PolicyUnavailable(evaluation.Policy, now));
            return;
        }

        var verdict = await policies.DecideAsync(evaluation.Policy, evaluation.Context).ConfigureAwait(false);
        context.Inbox.Post(now => _coordinator.PolicyEvaluated(evaluation.Id, verdict, now));
    }
}
