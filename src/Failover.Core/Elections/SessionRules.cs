using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>Rules for sessions and election registrations. Each returns why it had no effect, or null.</summary>
internal static class SessionRules
{
    public static string? Open(Transition transition, Command.OpenSession command)
    {
        var session = command.Session;
        var member = transition.Member(session.Id.Member);
        var last = transition.State.LastIncarnationOf(member.Name);
        if (session.Id.Incarnation <= last)
        {
            return $"incarnation {session.Id.Incarnation} is not above {last}";
        }

        if (member.Session is { } old)
        {
            End(transition, old, VacancyCause.SessionReplaced, $"{session.Id} opened", command.DetectionMs);
        }

        transition.Set(transition.Member(session.Id.Member) with
        {
            Session = session,
            LastIncarnation = session.Id.Incarnation,
            HasLeft = false,
        });
        transition.Emit(new ClusterEvent.SessionOpened(session));
        transition.Audit("session-opened", member: session.Id.ToString());
        return null;
    }

    public static string? Close(Transition transition, Command.CloseSession command)
    {
        if (transition.State.Find(command.Id) is not { } session)
        {
            return $"session {command.Id} is not open";
        }

        End(transition, session, command.Cause, command.Reason, command.DetectionMs);
        return null;
    }

    public static string? Register(Transition transition, Command.Register command)
    {
        if (transition.State.Find(command.Id) is not { } session)
        {
            return $"session {command.Id} is not open";
        }

        var state = transition.State;
        AddCandidate(transition, session, command.Enrolments.Where(item => !PartitionRules.IsReserved(state, item.Election)));
        if (command.EndPoint is not null || command.Lease is not null)
        {
            var learned = session with { EndPoint = command.EndPoint ?? session.EndPoint, Lease = command.Lease ?? session.Lease };
            transition.Set(transition.Member(command.Id.Member) with { Session = learned });
        }

        return null;
    }

    public static string? SetFitness(Transition transition, Command.SetFitness command)
    {
        if (transition.State.Find(command.Id) is not { } session)
        {
            return $"session {command.Id} is not open";
        }

        transition.Set(transition.Member(command.Id.Member) with { Session = session with { Unfit = command.Unfit } });
        transition.Audit(command.Unfit is null ? "fit" : "unfit", member: command.Id.ToString(), reason: command.Unfit);
        return null;
    }

    public static string? Depose(Transition transition, Command.Depose command)
    {
        if (transition.State.Find(command.Id) is not { } session)
        {
            transition.Complete(command.By, OperatorOutcome.Conflict, $"session {command.Id} has ended already", command.Election);
            return $"session {command.Id} is not open";
        }

        transition.Set(transition.Member(command.Id.Member) with { Session = session with { Deposed = command.By.Reason ?? "deposed" } });
        transition.Audit(AuditVerbs.Deposed, command.Election, command.Id.ToString(), by: command.By);
        if (command.Election is null || transition.Election(command.Election)?.HandOver?.By.Key != command.By.Key)
        {
            // A forced handover is excluded because it gets its result when the successor is promoted.
            transition.Complete(command.By, OperatorOutcome.Done, $"session {command.Id} is deposed", command.Election);
        }

        return null;
    }

    public static void AddCandidate(Transition transition, SessionState session, IEnumerable<Registration> registrations)
    {
        Dictionary<string, ElectionState> changed = [];
        Registration? last = null;
        var (before, after) = (Ordinal.Empty<Candidate>(), Ordinal.Empty<Candidate>());
        foreach (var registration in registrations)
        {
            var election = changed.GetValueOrDefault(registration.Election)
                ?? transition.Election(registration.Election)
                ?? new ElectionState
                {
                    Name = registration.Election,
                    Policy = registration.Policy.InFormat(transition.State.Format),
                    Since = transition.At,
                };

            // Identically configured elections share one candidate map. Otherwise these maps would dominate a large state.
            if (election.Candidates != before || registration.Priority != last?.Priority || registration.Policy != last.Policy)
            {
                var candidate = new Candidate(session.Id.Member, registration.Priority, session.Process) { Policy = registration.Policy };
                (last, before, after) = (registration, election.Candidates, election.Candidates.SetItem(candidate.Member, candidate));
            }

            changed[election.Name] = election with { Candidates = after, IsAbandoned = false };
        }

        transition.Set(changed.Values.ToArray());
    }

    /// <summary>
    /// Closes a session and vacates its elections, so that no closed session remains a leader. If the session was deposed, the vacancies
    /// are attributed to the operator.
    /// </summary>
    private static void End(Transition transition, SessionState session, VacancyCause cause, string reason, int? detectionMs)
    {
        cause = session.Deposed is null ? cause : VacancyCause.Operator;
        transition.Set(transition.Member(session.Id.Member) with { Session = null });
        transition.Emit(new ClusterEvent.SessionClosed(session, cause, reason));
        transition.Audit(AuditVerbs.SessionClosed, member: session.Id.ToString(), cause: cause, reason: reason);
        List<ElectionState> vacated = [];
        foreach (var election in transition.State.Elections.Values.Where(election => election.Leader == session.Id))
        {
            vacated.Add(ElectionRules.EndLeadership(transition, election with { DetectionMs = detectionMs }, cause, reason));
        }

        transition.Set(vacated.ToArray());
        if (session.IsNonVoter)
        {
            transition.Forget(transition.Member(session.Id.Member));
        }
    }
}
