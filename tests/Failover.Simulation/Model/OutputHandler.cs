using Failover.Serialization;

namespace Failover.Simulation.Model;

/// <summary>Carries out the outputs of a process's session and coordinator, as the product's driver does.</summary>
internal sealed class OutputHandler(MemberProcess process)
{
    private World World => process.World;

    private Host Host => process.Host;

    private Coordinator Coordinator => process.Coordinator;

    public void Drain()
    {
        while (process.IsAlive)
        {
            var session = process.Session.TakeOutputs();
            var coordinator = Coordinator.TakeOutputs();
            if (session.Count + coordinator.Count == 0)
            {
                return;
            }

            foreach (var output in session)
            {
                if (Survives())
                {
                    Handle(output);
                }
            }

            foreach (var output in coordinator)
            {
                if (Survives())
                {
                    Handle(output);
                }
            }
        }
    }

    /// <summary>A fault may end the process between any two outputs.</summary>
    private bool Survives()
    {
        if (process.IsAlive && process.CrashAfterOutputs is { } left)
        {
            process.CrashAfterOutputs = left - 1;
            if (left <= 0)
            {
                World.Coverage.Mark("crash between two outputs");
                process.Die(silently: false);
            }
        }

        return process.IsAlive;
    }

    private void Handle(SessionOutput output)
    {
        switch (output)
        {
            case SessionOutput.Connect connect:
                process.Pool.Run(() => World.Connect(process, connect.Member));
                break;
            case SessionOutput.Send send:
                SendToCoordinator(send.Channel, send.Message);
                break;
            case SessionOutput.CloseChannel close:
                process.Close(close.Channel);
                break;
            case SessionOutput.ExtendLease extend:
                process.Leaderships.Extend(extend.Session, extend.Until);
                break;
            case SessionOutput.EndLease end:
                World.Trace.Line($"{Host.Member}: session {end.Session} ends: {end.Reason}");
                process.Leaderships.EndLease(end.Session);
                break;
            case SessionOutput.LeadershipBegan began:
                process.Leaderships.Begin(began.Election, began.Term);
                process.Application.Began(began.Election, began.Term);
                break;
            case SessionOutput.RequestRelease request:
                World.Trace.Line($"{Host.Member}: application is asked to release {request.Election}/{request.Term}: {request.Reason}");
                process.Application.RequestRelease(request.Election, request.Term);
                break;
            case SessionOutput.LeadershipEnded ended:
                process.Application.Ended(ended.Election);
                process.Leaderships.End(ended.Election, ended.Term, ended.Reason);
                break;
            case SessionOutput.LeaseConfirmed:
                World.History.LeaseConfirmed();
                break;
            case SessionOutput.Probe probe:
                World.Probe(process, probe.Member, probe.EndPoint, response => process.Post(_ =>
                    process.Session.Probed(probe.Member, ReachabilityOf(response), response.Process)));
                break;
            case SessionOutput.Explained explained:
                World.Coverage.Mark("explained");
                World.Trace.Line($"{Host.Member}: {explained.Explanation?.Summary}");
                break;
            case SessionOutput.CommandCompleted completed:
                World.History.CommandCompleted(process, completed.Result);
                break;
            case SessionOutput.Rejected rejected:
                World.Trace.Line($"{Host.Member}: refused: {rejected.Reason}");
                World.Coverage.Mark(
                    rejected.Reason.Contains("two processes", StringComparison.Ordinal) ? "second process refused" : "session refused");
                break;
            case SessionOutput.CoordinatorSteppedDown lost:
                process.ReplaceCoordinator(lost.Member, lost.RaftTerm);
                break;
            case SessionOutput.Stopped:
                World.Coverage.Mark("stopped gracefully");
                process.After(1_000, _ => process.Die(silently: false));
                break;
        }
    }

    private void Handle(CoordinatorOutput output)
    {
        switch (output)
        {
            case CoordinatorOutput.Propose propose:
                Propose(propose);
                break;
            case CoordinatorOutput.RaftRoundTrip barrier:
                ConfirmLeadership(barrier);
                break;
            case CoordinatorOutput.Probe probe
                when probe.Member == Host.Member && process.State.VotersOr(World.ConfiguredVoters).Count == 1:
                // The driver does not probe the only member over the network.
                Coordinator.Probed(probe.Id, new ProbeResponse(false, process.Id, DnsTable.EndPointOf(Host.Id)), process.Now);
                break;
            case CoordinatorOutput.Watch watch:
                World.IdleConnections.Hold(process, watch.Process);
                break;
            case CoordinatorOutput.Unwatch unwatch:
                World.IdleConnections.Release(process, unwatch.Process);
                break;
            case CoordinatorOutput.Probe probe:
                World.Probe(process, probe.Member, probe.EndPoint, response => process.Post(now =>
                {
                    World.Trace.Line($"{Host.Member}: address of {probe.Member}: {(response.Refused ? "refused" : response.Process is null ? "silent" : "answered")}");
                    Coordinator.Probed(probe.Id, response, now);
                }));
                break;
            case CoordinatorOutput.ProbeAddresses request:
                ProbeAddresses(request);
                break;
            case CoordinatorOutput.StepDown stepDown:
                World.Trace.Line($"{Host.Member}: steps down");
                World.Coverage.Mark("coordinator stepped down");
                Host.Raft!.Resign(stepDown.RaftTerm);
                break;
            case CoordinatorOutput.EvaluatePolicy evaluation:
                World.CustomPolicy.Evaluate(process, evaluation);
                break;
            case CoordinatorOutput.Send send:
                process.Send(send.Channel, send.Message);
                break;
            case CoordinatorOutput.CloseChannel close:
                process.Close(close.Channel);
                break;
        }
    }

    private void SendToCoordinator(int channel, SessionMessage message)
    {
        if (message is SessionMessage.Renew or SessionMessage.Hello)
        {
            process.Pool.ProbeIfDue();
            if (process.Pool.IsStarvedTooLong)
            {
                World.Coverage.Mark("starved member stopped renewing");
                return;
            }
        }

        World.History.Sent(process, message);
        var sent = message is SessionMessage.Renew renewal ? renewal with { ThreadPool = process.Pool.CreateReport() } : message;
        process.Send(channel, sent);
    }

    private static Reachability ReachabilityOf(ProbeResponse response) =>
        response.Refused ? Reachability.Refuses : response.Process is null ? Reachability.Silent : Reachability.Answers;

    private void ConfirmLeadership(CoordinatorOutput.RaftRoundTrip round)
    {
        var (active, startedAt) = (process.Log.Active, World.Scheduler.Now);
        Host.Raft!.Barrier(round.RaftTerm, hasQuorum => process.Post(now =>
        {
            if (Host.Raft is { Timeouts.AreElectionsSlow: true })
            {
                Coordinator.PostponeStepDown(now);
            }

            var isConfirmed = hasQuorum && active.MayCoordinate;
            if (isConfirmed)
            {
                World.History.RoundConfirmed(process, active.Generation, startedAt);
            }

            Coordinator.RoundTripEnded(round.Id, isConfirmed, now);
        }));
    }

    /// <summary>The model finds members by name, so every recorded address leads to the member's machine.</summary>
    private void ProbeAddresses(CoordinatorOutput.ProbeAddresses request)
    {
        var findings = new Dictionary<string, AddressFinding>(StringComparer.Ordinal);
        foreach (var member in request.Members)
        {
            World.Probe(process, member, endPoint: null, response => process.Post(now =>
            {
                findings[member] =
                    new AddressFinding(response.Process is null ? AddressOutcome.NoResponse : AddressOutcome.Responded, response.Process);
                if (findings.Count == request.Members.Length)
                {
                    Coordinator.AddressesProbed(request.Id, findings, now);
                }
            }));
        }
    }

    private void Propose(CoordinatorOutput.Propose propose)
    {
        World.Trace.Line($"{Host.Member}: proposes {propose.Commands}");
        if (!process.Log.Active.MayCoordinate)
        {
            process.After(1, now => Coordinator.Proposed(propose.Proposal, false, now));
            return;
        }

        World.History.Proposed(process, propose.Commands);
        var entry = new LogEntry(Host.Member, World.WallClock(Host), propose.Commands)
        {
            Origin = process.State.Origin is null ? $"{process.Id}" : null,
        };
        var raft = Host.Raft!;
        process.Pool.HoldsProposal = true;
        process.Pool.Run(() =>
        {
            process.Pool.HoldsProposal = false;
            raft.Propose(CoreCodec.Encode(entry), propose.RaftTerm, applied =>
                process.Post(now => Coordinator.Proposed(propose.Proposal, applied, now)));
        });
    }
}
