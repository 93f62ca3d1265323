using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>
/// Decides, where Raft leads, which sessions are open and who leads what (rules 2 to 4 and 6 to 9). Hands each input to the part that it
/// concerns; then compares what is with what should be, and proposes the difference, one entry at a time. Pure: time comes in, outputs go
/// out. Not thread-safe.
/// </summary>
internal sealed class Coordinator
{
    private readonly CoordinatorSettings _settings;
    private readonly LinkTable _links = new();
    private readonly Outbox _outbox = new();
    private readonly StepDownPolicy _stepDown;
    private readonly ProcessWatch _processes;

    /// <summary>What is known while this member coordinates; null while it does not.</summary>
    private CoordinatorTerm? _term;

    public Coordinator(CoordinatorSettings settings)
    {
        _settings = settings;
        _stepDown = new StepDownPolicy(settings);
        _processes = new ProcessWatch(settings, _outbox);
    }

    /// <summary>Whether Raft leads here.</summary>
    public bool IsLeading => _term is not null;

    /// <summary>Whether other members vote by now than those that elected this coordinator: it is about to give up.</summary>
    public bool IsOver => _term is { Context.IsOver: true };

    /// <summary>The Raft term in which this member coordinates; null while it does not.</summary>
    public long? RaftTerm => _term?.Context.RaftTerm;

    /// <summary>When the coordinator wants <see cref="Tick"/> to be called, if nothing happens before; null for never.</summary>
    public TimeSpan? WakeAt => _term?.Context.WakeAt;

    /// <summary>When the oldest input that is not completely processed arrived; null if there is none. Set it before each call.</summary>
    public TimeSpan? UnreadSince { get; set; }

    /// <summary>How many commands an entry takes. The driver lowers it on a slow machine; see <see cref="EntrySizer"/>.</summary>
    public int CommandsPerEntry { get; set; } = EntryPlan.MaxCommands;

    /// <summary>Takes what is to be done.</summary>
    public IReadOnlyList<CoordinatorOutput> TakeOutputs() => _outbox.Take();

    /// <summary>
    /// Raft leads here in that term, and the state has every entry of earlier terms. Since <paramref name="missedSince"/> this member has
    /// missed a coordinator; null if it did not, or never had one.
    /// </summary>
    public void StartCoordinating(long raftTerm, ClusterState state, TimeSpan now, TimeSpan? missedSince = null)
    {
        if (_term is not null)
        {
            // What belongs to an earlier Raft term does not count in this one, even if nobody said that it had ended.
            StopCoordinating("a later Raft term began");
        }

        _term = new CoordinatorTerm(new TermContext(_settings, _links, _outbox, raftTerm, state, now), _processes);
        _processes.Follow(state);
        _stepDown.BeginTerm(now - (missedSince ?? now));
        foreach (var link in _links.All.ToArray())
        {
            _term.Admission.Greet(link);
        }

        Decide(_term);
    }

    /// <summary>Raft no longer leads here.</summary>
    public void StopCoordinating(string reason)
    {
        foreach (var link in _links.All)
        {
            if (RaftTerm is { } ended)
            {
                _outbox.Add(new CoordinatorOutput.Send(link.Channel, new SessionMessage.Ceased(ended)));
            }

            _outbox.Add(new CoordinatorOutput.CloseChannel(link.Channel, reason));
        }

        _links.Clear();
        _term = null;
    }

    /// <summary>An entry was applied here, whoever coordinates.</summary>
    public void Applied(ClusterState state, IReadOnlyList<ClusterEvent> events, TimeSpan now)
    {
        _processes.Follow(state);
        if (At(now) is not { } term)
        {
            return;
        }

        term.Context.State = state;
        foreach (var change in events)
        {
            Follow(term, change);
        }

        foreach (var link in _links.All)
        {
            term.Explainer.AnswerWaiting(link);
        }

        Decide(term);
    }

    /// <summary>A proposal was applied, or failed: then whether it will be committed is not known.</summary>
    public void Proposed(long proposal, bool applied, TimeSpan now)
    {
        if (At(now) is { } term && term.InFlight == proposal)
        {
            term.InFlight = null;
            term.ProposeAfter = applied ? TimeSpan.Zero : now + _settings.ProposalRetryDelay;
            Decide(term);
        }
    }

    /// <summary>A round of Raft has passed, or could not.</summary>
    public void RoundTripEnded(long id, bool proved, TimeSpan now)
    {
        if (At(now) is { } term && term.Proof.RoundTripEnded(id, proved))
        {
            Decide(term);
        }
    }

    /// <summary>The application's policy has decided, or failed: then an operator decides, and sees why.</summary>
    public void Consulted(long id, PromotionVerdict verdict, TimeSpan now)
    {
        if (At(now) is { } term)
        {
            term.Vacancies.Consulted(id, verdict);
            term.Visits.Learn();
            Decide(term);
        }
    }

    /// <summary>This member runs without the application that has the policy.</summary>
    public void MissesPolicy(string policy, TimeSpan now)
    {
        if (At(now) is { } term)
        {
            term.Vacancies.MissesPolicy(policy);
            term.Visits.Learn();
            Decide(term);
        }
    }

    /// <summary>An address was dialled.</summary>
    public void Probed(long id, ProbeAnswer answer, TimeSpan now)
    {
        var isOfWatch = _processes.Probed(id, answer);
        if (At(now) is { } term && (isOfWatch || term.Admission.Probed(id, answer)))
        {
            Decide(term);
        }
    }

    /// <summary>The probes of a <see cref="CoordinatorOutput.ProbeAddresses"/> have ended.</summary>
    public void AddressesProbed(long id, IReadOnlyDictionary<string, AddressFinding> findings, TimeSpan now)
    {
        if (At(now) is { } term && term.AddressProbes.Complete(id, findings))
        {
            Decide(term);
        }
    }

    /// <summary>The idle connection to a process has ended, and not by this member's doing. Whoever coordinates.</summary>
    public void WatchEnded(ProcessAddress process, TimeSpan now) => _processes.Ended(process, now);

    /// <summary>A message arrived on a channel.</summary>
    public void Received(int channel, SessionMessage message, TimeSpan now)
    {
        if (message is SessionMessage.Hello hello)
        {
            if (SessionAdmission.FindExcess(hello) is { } excess)
            {
                _outbox.Add(new CoordinatorOutput.Send(channel, new SessionMessage.NotWelcome(excess)));
                Disconnected(channel, now);
                return;
            }

            var address = CommandFields.Address("address", hello.ClusterAddress) is null ? hello.ClusterAddress : null;
            var greeted =
                new Link(channel, hello.Session) { Origin = hello.Origin, HasPolicies = hello.HasPolicies, ClusterAddress = address };
            Greeted(greeted, now);
        }
        else if (At(now) is { } term && _links.Find(channel) is { IsWelcome: true } link && MemberMessages.Take(term, link, message))
        {
            Decide(term);
        }
    }

    /// <summary>A channel closed, from either side.</summary>
    public void Disconnected(int channel, TimeSpan now)
    {
        if (_links.Remove(channel) is not null && At(now) is { } term)
        {
            Decide(term);
        }
    }

    /// <summary>Time has passed.</summary>
    public void Tick(TimeSpan now)
    {
        if (At(now) is { } term)
        {
            Decide(term);
        }
    }

    private CoordinatorTerm? At(TimeSpan now)
    {
        if (_term is { } term)
        {
            term.Context.Now = now;
            term.Context.UnreadSince = UnreadSince;
        }

        return _term;
    }

    private void Greeted(Link link, TimeSpan now)
    {
        // A process speaks on one channel; an older one may be dead without either side having seen it.
        var ofProcess = _links.All.Where(other => other.Session.Process == link.Session.Process);
        foreach (var older in ofProcess.Where(other => other.Channel != link.Channel).ToArray())
        {
            _links.Remove(older.Channel);
            _outbox.Add(new CoordinatorOutput.CloseChannel(older.Channel, "its process uses another channel now"));
        }

        _links.Set(link);
        if (At(now) is { } term)
        {
            term.Admission.Greet(link);
            Decide(term);
        }
    }

    private static void Follow(CoordinatorTerm term, ClusterEvent change)
    {
        switch (change)
        {
            case ClusterEvent.SessionOpened { Session: var session }:
                term.Leases.Opened(session.Id);
                term.Admission.Opened(session);
                break;
            case ClusterEvent.SessionClosed { Session: var session }:
                term.Leases.Forget(session);
                term.Crashes.Forget(session.Id);
                term.Admission.Forget(session.Id);
                term.Reports.Forget(session.Id);
                if (session.IsJoined)
                {
                    term.Candidates.Forget(session.Id.Member);
                }

                break;
            case ClusterEvent.Vacated vacated:
                term.Releases.Vacated(vacated.Election, vacated.Term);
                term.Evidence.Forget(vacated.Leader.Member);
                break;
            case ClusterEvent.PolicySet:
                term.Policies.Look();
                break;
            case ClusterEvent.OperatorAnswered answered:
                term.Operators.Answered(answered.Result);
                break;
        }
    }

    /// <summary>Sees to what is due, and proposes the difference between what is and what should be.</summary>
    private void Decide(CoordinatorTerm term)
    {
        var context = term.Context;
        context.ResetWake();
        if (context.IsOver)
        {
            return;
        }

        term.Proof.Prove();
        if (term.InFlight is not null)
        {
            return;
        }

        if (context.Now < term.ProposeAfter)
        {
            context.Wake(term.ProposeAfter);
            return;
        }

        var plan = new EntryPlan(context.State, _settings.Self) { Limit = CommandsPerEntry };
        if (context.State.Voters is { IsSettled: false } voters)
        {
            plan.Add(new Command.SettleVoters(voters.Generation));
        }

        term.Crashes.CloseEnded(plan);
        term.Leases.CloseExpired(plan);
        term.Admission.Open(plan);
        term.Leases.Record(plan);
        term.Admission.Record(plan);
        term.Reports.Record(plan);
        term.Releases.Record(plan);
        term.Operators.Handle(plan);
        term.Policies.Follow(plan);
        VisitElections(term, plan);
        if (plan.IsEmpty)
        {
            _stepDown.StepDownIfUseful(context, term.Candidates, term.Proof.SlowAt);
            return;
        }

        term.InFlight = context.NextId();
        term.Crashes.Proposing(plan.Commands);
        context.Output(new CoordinatorOutput.Propose(term.InFlight.Value, context.RaftTerm, plan.Commands));
    }

    /// <summary>One pass over the elections that may need something: what is over, releases that are due, vacancies to fill.</summary>
    private static void VisitElections(CoordinatorTerm term, EntryPlan plan)
    {
        var state = plan.State;
        var visits = 0;
        term.Candidates.SetLeaderships(term.Agenda.CountLeaderships(state));
        term.Visits.Begin(state);
        foreach (var election in term.Visits.InTurn(term.Agenda.Of(state)))
        {
            if (!term.Visits.IsDue(election) || WaitsForEnrolments(term, election))
            {
                continue;
            }

            if (plan.IsFull || visits++ == ElectionVisits.MostPerRound)
            {
                term.Visits.BreakOff(election);
                break;
            }

            var planned = plan.Count;
            term.Deadlines.Visit(plan, election.Name);
            if (election.IsVacant)
            {
                term.Vacancies.Fill(plan, plan.State.Elections[election.Name]);
            }
            else
            {
                term.Releases.AskIfDue(election.Name);
            }

            term.Agenda.Visited(election);
            if (plan.Count == planned)
            {
                term.Visits.Settle(election);
            }
        }

        term.Visits.End(hasVisited: visits > 0);
    }

    /// <summary>Many enrolments take several entries. A seat is filled as if they took one: from all candidates, by their policy.</summary>
    private static bool WaitsForEnrolments(CoordinatorTerm term, ElectionState election) =>
        election.IsVacant
        && term.Reports.HasWaitingEnrolments
        && (term.Reports.HasWaitingEnrolment(election.Name) || election.Candidates.Values.Any(candidate => candidate.Policy != election.Policy));
}
