using Failover.Administration;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Sessions;

namespace Failover.Tests.Administration;

/// <summary>Member n1's <see cref="AlertWatch"/>, and the elections that it evaluates once a second.</summary>
internal sealed class AlertScene(int delaySeconds = 30)
{
    private int _second = -1;

    public ClusterState State { get; set; } = ClusterState.Initial with { Index = 7 };

    public string? Coordinator { get; set; } = "n1";

    public bool HasSession { get; set; } = true;

    public bool HasUnappliedEntry { get; set; }

    public string? Outage { get; set; }

    public bool IsStopping { get; set; }

    public string? Abandonment { get; set; }

    public int ApprovalsNeeded { get; set; } = 1;

    public IReadOnlyList<KeySourceProblem> KeySourceProblems { get; set; } = [];

    /// <summary>Evaluates each second up to this one, and returns what was sent.</summary>
    public List<Alert> Until(int second)
    {
        List<Alert> sent = [];
        while (_second < second)
        {
            var state = State;
            var status = new ClusterStatus
            {
                ClusterId = "shop",
                Member = "n1",
                Coordinator = Coordinator,
                HasSession = HasSession,
                Outage = Outage,
                Index = state.Index,
                Members = [],
                Elections = new LazyList<ElectionStatus>(() => ElectionStatusMapping.Elections(state)),
                KeySourceProblems = KeySourceProblems,
                AuditCount = 0,
                AuditHead = "",
            };
            sent.AddRange(Watch.Evaluate(status, state, TimeSpan.FromSeconds(++_second), Abandonment, IsStopping));
        }

        return sent;
    }

    public void Lead(params string[] names) =>
        Change(names, election => election with { Leader = new SessionId("n2", 1), Term = election.Term + 1, Request = null });

    public void Crash(params string[] names) => Vacate(VacancyCause.CrashConfirmed, reason: null, names);

    public void Vacate(VacancyCause cause, string? reason, params string[] names) => Change(
        names, election => election with { Leader = null, Cause = cause, Reason = reason, Since = Now, DetectionMs = 2_000 });

    public void OpenRequest(params string[] names) => Change(names, election => election with
    {
        Request = new PromotionRequest
        {
            Number = NextRequest(),
            Revision = 1,
            Election = election.Name,
            Term = election.Term,
            Why = "it needs approval",
            Candidate = new SessionId("n3", 1),
            Evidence = new() { Cause = election.Cause, LeaseHasRunOut = true, Candidates = [], Connected = 2, Quorum = 2, Members = 3 },
            EvidenceDigest = "",
            ApprovalsNeeded = ApprovalsNeeded,
            OpenedAt = Now,
            RevisedAt = Now,
        },
    });

    public void SetLastLeader(string member, params string[] names) => Change(
        names, election => election with { History = [new(election.Term, new SessionId(member, 1), VacancyCause.FirstElection, Now)] });

    public void SetPolicy(string name, PromotionPolicy policy) => Change([name], election => election with { Policy = policy });

    public void Pause(string name, string reason) =>
        Change([name], election => election with { Pause = new Pause(new OperatorNote("alice", reason, "key"), null) });

    public void LoseCandidate(params string[] names) =>
        Change(names, election => election with { Request = election.Request! with { Candidate = null } });

    /// <summary>Leaves the elections with one running candidate, which an operator has rejected.</summary>
    public void KeepRejectedCandidate(params string[] names)
    {
        var session = new SessionState { Id = new SessionId("n2", 1), Process = Guid.Empty };
        State = State with { Members = State.Members.SetItem("n2", new MemberState { Name = "n2", Session = session }) };
        LoseCandidate(names);
        Change(names, election => election with
        {
            Candidates = election.Candidates.Clear().Add("n2", new Candidate("n2", 0, session.Process)),
            PassedOver = [new PassedOver(session.Id, "rejected by alice: a private remark")],
        });
    }

    public void Escalate(string name) =>
        Change([name], election => election with { Request = election.Request! with { IsEscalated = true } });

    public void Reject(string name) => Change([name], election => election with { Request = null });

    public void Remove(string name) => State = State with { Elections = State.Elections.Without(name) };

    private AlertWatch Watch => field ??= new(TimeSpan.FromSeconds(delaySeconds))
    {
        MaxStopTime = TimeSpan.FromSeconds(300),
        HasUnappliedEntry = () => HasUnappliedEntry,
    };

    /// <summary>The wall-clock time of the next evaluation.</summary>
    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(1_001 + _second);

    private long NextRequest()
    {
        State = State with { LastRequest = State.LastRequest + 1 };
        return State.LastRequest;
    }

    private void Change(string[] names, Func<ElectionState, ElectionState> change)
    {
        ElectionState[] changed =
            [.. names.Select(name => change(State.Elections.GetValueOrDefault(name) ?? new ElectionState { Name = name, Term = 4 }))];
        State = State with { Elections = State.Elections.With(changed) };
    }
}
