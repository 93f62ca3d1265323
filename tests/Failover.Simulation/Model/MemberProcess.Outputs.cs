using Failover.Serialization;

namespace Failover.Simulation.Model;

/// <summary>What the core wants done.</summary>
internal sealed partial class MemberProcess
{
    private void DoOutputs()
    {
        while (IsAlive)
        {
            var session = Session.TakeOutputs();
            var coordinator = Coordinator.TakeOutputs();
            if (session.Count + coordinator.Count == 0)
            {
                return;
            }

            foreach (var output in session)
            {
                if (Survives())
                {
                    Do(output);
                }
            }

            foreach (var output in coordinator)
            {
                if (Survives())
                {
                    Do(output);
                }
            }
        }
    }

    /// <summary>A fault may end the process between any two outputs.</summary>
    private bool Survives()
    {
        if (IsAlive && CrashAfterOutputs is { } left)
        {
            CrashAfterOutputs = left - 1;
            if (left <= 0)
            {
                World.Coverage.Mark("crash between two outputs");
                Die(silently: false);
            }
        }

        return IsAlive;
    }

    private void Do(SessionOutput output)
    {
        switch (output)
        {
            case SessionOutput.Connect dial:
                World.Dial(this, dial.Member);
                break;
            case SessionOutput.Send send:
                Send(send.Channel, send.Message);
                break;
            case SessionOutput.CloseChannel close:
                Close(close.Channel);
                break;
            case SessionOutput.ExtendLease extend:
                Held.Extend(extend.Session, extend.Until);
                break;
            case SessionOutput.EndLease end:
                World.Trace.Line($"{Host.Member}: session {end.Session} ends: {end.Reason}");
                Held.EndLease(end.Session);
                break;
            case SessionOutput.LeadershipBegan began:
                Held.Begin(began.Election, began.Term);
                _application.Began(began.Election, began.Term);
                break;
            case SessionOutput.RequestRelease ask:
                World.Trace.Line($"{Host.Member}: application is asked to release {ask.Election}/{ask.Term}: {ask.Reason}");
                _application.AskedToRelease(ask.Election, ask.Term);
                break;
            case SessionOutput.LeadershipEnded ended:
                _application.Ended(ended.Election);
                Held.End(ended.Election, ended.Term, ended.Reason);
                break;
            case SessionOutput.LeaseConfirmed:
                World.History.LeaseConfirmed();
                break;
            case SessionOutput.Probe look:
                World.Probe(this, look.Member, look.EndPoint, answer => Post(_ =>
                    Session.Probed(look.Member, answer.Refused ? Reachability.Refuses : answer.Process is null ? Reachability.Silent : Reachability.Answers, answer.Process)));
                break;
            case SessionOutput.Explained explained:
                World.Coverage.Mark("explained");
                World.Trace.Line($"{Host.Member}: {explained.Explanation?.Summary}");
                break;
            case SessionOutput.CommandCompleted answered:
                World.History.Answered(this, answered.Result);
                break;
            case SessionOutput.Rejected refused:
                World.Trace.Line($"{Host.Member}: refused: {refused.Reason}");
                World.Coverage.Mark(refused.Reason.Contains("two processes", StringComparison.Ordinal) ? "second process refused" : "session refused");
                break;
            case SessionOutput.Stopped:
                World.Coverage.Mark("stopped gracefully");
                After(1_000, _ => Die(silently: false));
                break;
        }
    }

    private void Do(CoordinatorOutput output)
    {
        switch (output)
        {
            case CoordinatorOutput.Propose propose:
                Propose(propose);
                break;
            case CoordinatorOutput.RaftRoundTrip barrier:
                Host.Raft!.Barrier(barrier.RaftTerm, proved => Post(now => Coordinator.RoundTripEnded(barrier.Id, proved && MayConfirm, now)));
                break;
            case CoordinatorOutput.Probe probe when probe.Member == Host.Member && State.VotersOr(Voters).Count == 1:
                // The driver does not ask the network who the only member is.
                Coordinator.Probed(probe.Id, new ProbeResponse(false, Id, NameTable.EndPointOf(Host.Place)), Now);
                break;
            case CoordinatorOutput.Watch watch:
                World.IdleConnections.Hold(this, watch.Process);
                break;
            case CoordinatorOutput.Unwatch unwatch:
                World.IdleConnections.Release(this, unwatch.Process);
                break;
            case CoordinatorOutput.Probe probe:
                World.Probe(this, probe.Member, probe.EndPoint, answer => Post(now =>
                {
                    World.Trace.Line($"{Host.Member}: address of {probe.Member}: {(answer.Refused ? "refused" : answer.Process is null ? "silent" : "answered")}");
                    Coordinator.Probed(probe.Id, answer, now);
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
            case CoordinatorOutput.EvaluatePolicy consult:
                World.OwnPolicy.Ask(this, consult);
                break;
            case CoordinatorOutput.Send send:
                Send(send.Channel, send.Message);
                break;
            case CoordinatorOutput.CloseChannel close:
                Close(close.Channel);
                break;
        }
    }

    /// <summary>The model finds members by name, so every recorded address leads to the member's machine.</summary>
    private void ProbeAddresses(CoordinatorOutput.ProbeAddresses request)
    {
        var findings = new Dictionary<string, AddressFinding>(StringComparer.Ordinal);
        foreach (var member in request.Members)
        {
            World.Probe(this, member, endPoint: null, answer => Post(now =>
            {
                findings[member] =
                    new AddressFinding(answer.Process is null ? AddressOutcome.NoResponse : AddressOutcome.Responded, answer.Process);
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
        if (_isOver)
        {
            After(1, now => Coordinator.Proposed(propose.Proposal, false, now));
            return;
        }

        World.History.Proposed(this, propose.Commands);
        var entry = new LogEntry(Host.Member, World.WallClock(Host), propose.Commands)
        {
            Origin = State.Origin is null ? $"{Id}" : null,
        };
        Host.Raft!.Propose(CoreCodec.Encode(entry), propose.RaftTerm, applied => Post(now => Coordinator.Proposed(propose.Proposal, applied, now)));
    }

    private void Send(int channel, SessionMessage message)
    {
        if (_channels.TryGetValue(channel, out var end))
        {
            end.Send(message);
        }
    }

    private void Close(int channel)
    {
        if (_channels.Remove(channel, out var end))
        {
            end.Close();
        }
    }
}
