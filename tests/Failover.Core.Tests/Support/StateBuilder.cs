namespace Failover.Core.Tests.Support;

/// <summary>Builds a replicated state by applying commands.</summary>
internal sealed class StateBuilder
{
    public static readonly DateTimeOffset At = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public ClusterState State { get; private set; } = ClusterState.Initial;

    /// <summary>The wall clock time of the next entry.</summary>
    public DateTimeOffset Now { get; set; } = At;

    /// <summary>The events of the last entry.</summary>
    public IReadOnlyList<ClusterEvent> Events { get; private set; } = [];

    /// <summary>Members a, b and c with open sessions, as candidates of the vacant election "e".</summary>
    public static StateBuilder ThreeCandidates()
    {
        var builder = new StateBuilder();
        foreach (var member in new[] { "a", "b", "c" })
        {
            builder.Apply(new Command.OpenSession(Session(member)));
            builder.Apply(new Command.Register(Id(member), [new Registration("e", 0, PromotionPolicy.Automatic)]));
        }

        return builder;
    }

    /// <summary>Three candidates, with a as the leader under the policy.</summary>
    public static StateBuilder LedByA(PromotionPolicy policy) => ThreeCandidates().Lead("a").Under(policy);

    /// <summary>Three candidates, after the leader a has crashed.</summary>
    public static StateBuilder Vacant(PromotionPolicy policy, VacancyCause cause = VacancyCause.CrashConfirmed) =>
        LedByA(policy).Apply(new Command.CloseSession(Id("a"), cause, "gone"));

    /// <summary>A vacancy with an open request for b; c is also eligible.</summary>
    public static StateBuilder WithOpenRequest(PromotionPolicy policy, VacancyCause cause = VacancyCause.CrashConfirmed) => Vacant(policy, cause).Open("b", "b", "c");

    public static PromotionPolicy Approved(int approvals = 1) => new() { Name = PromotionPolicy.OperatorApprovedName, Approvals = approvals };

    public static OperatorNote Operator(string actor, string key, string? reason = "checked the store") =>
        new(actor, reason, key, "cookie", "10.0.0.7", $"digest of {key}");

    public static Evidence EvidenceOf(params IReadOnlyList<string> ranked) => new()
    {
        Cause = VacancyCause.CrashConfirmed,
        OldLeader = Id("a"),
        LeaseHasRunOut = true,
        Candidates = [.. ranked.Select((member, place) => new CandidateReport { Member = member, Session = Id(member), Rank = place + 1 })],
        Connected = 2,
        Quorum = 2,
        Members = 3,
    };

    public static SessionId Id(string member, long incarnation = 1) => new(member, incarnation);

    public static SessionState Session(string member, long incarnation = 1) =>
        new() { Id = Id(member, incarnation), Process = ProcessOf(member, incarnation), EndPoint = EndPointOf(member) };

    /// <summary>The endpoint of a member's processes in tests.</summary>
    public static string EndPointOf(string member) => $"10.0.0.{member[0] - 'a' + 1}:7400";

    /// <summary>The process id of a session in tests.</summary>
    public static Guid ProcessOf(string member, long incarnation = 1) => new(member[0], 0, 0, 0, 0, 0, 0, 0, 0, 0, (byte)incarnation);

    public static OperatorNote By(string key) => new("ann", "maintenance", key);

    public StateBuilder Apply(params IReadOnlyList<Command> commands)
    {
        var result = StateMachine.Apply(State, State.Index + 1, 7, new LogEntry("coordinator", Now, [.. commands]));
        State = result.State;
        Events = result.Events;
        return this;
    }

    public StateBuilder Lead(string member, long incarnation = 1, string election = "e")
    {
        Apply(new Command.Promote(election, Term(election), Id(member, incarnation)));
        Assert.Equal(Id(member, incarnation), State.Elections[election].Leader);
        return this;
    }

    /// <summary>Adds a whole term, which ends without a quarantine.</summary>
    public StateBuilder RunTerm(string member, double seconds, VacancyCause end = VacancyCause.ServiceFailed, string election = "e")
    {
        Lead(member, election: election);
        Now += TimeSpan.FromSeconds(seconds);
        return Apply(new Command.Vacate(election, Term(election), end, null, 0));
    }

    public ElectionState Election => State.Elections["e"];

    public PromotionRequest Request => Election.Request ?? throw new InvalidOperationException("No request is open.");

    public StateBuilder Under(PromotionPolicy policy, string key = "policy") => Apply(new Command.ChangePolicy("e", policy, Operator("root", key)));

    /// <summary>Opens a request for the candidate, with the given eligible candidates as its evidence.</summary>
    public StateBuilder Open(string candidate, params IReadOnlyList<string> ranked)
    {
        Apply(new Command.OpenRequest("e", Election.Term, Election.PolicyRevision, Id(candidate), "asked", EvidenceOf(ranked)));
        Assert.NotNull(Election.Request);
        return this;
    }

    public StateBuilder Approve(string candidate, string actor, int? revision = null, bool force = false, string? key = null) =>
        Apply(new Command.ApproveRequest("e", Request.Number, revision ?? Request.Revision, Id(candidate), force, Operator(actor, key ?? $"{actor} approves {candidate}")));

    /// <summary>The result of the command with this key.</summary>
    public OperatorResult ResultOf(string key) => State.Results[key];

    public long Term(string election = "e") => State.Elections[election].Term;

    /// <summary>Why the last entry's only command changed nothing.</summary>
    public string IgnoredReason() => Assert.Single(Events.OfType<ClusterEvent.CommandIgnored>()).Reason;

    /// <summary>Applies a command that must have no effect other than a result or an audit record.</summary>
    public string ApplyIgnored(Command command)
    {
        var before = State;
        Apply(command);
        Assert.Equal(before.Members, State.Members);
        Assert.Equal(before.Elections, State.Elections);
        return IgnoredReason();
    }
}
