using System.Text.Json.Serialization;
using Failover.Elections;
using static Failover.Operations.CommandFields;

namespace Failover.Operations;

/// <summary>What an operator, or an application on behalf of one, asks of the cluster. Immutable.</summary>
/// <param name="By">Who asks, why, and the key by which a repetition is recognised.</param>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "ask")]
[JsonDerivedType(typeof(Approve), "approve")]
[JsonDerivedType(typeof(Reject), "reject")]
[JsonDerivedType(typeof(PromoteMember), "promote")]
[JsonDerivedType(typeof(HandOverLeadership), "handover")]
[JsonDerivedType(typeof(ResignLeader), "resign")]
[JsonDerivedType(typeof(DeposeLeader), "depose")]
[JsonDerivedType(typeof(DrainMember), "drain")]
[JsonDerivedType(typeof(UndrainMember), "undrain")]
[JsonDerivedType(typeof(PauseElection), "pause")]
[JsonDerivedType(typeof(ResumeElection), "resume")]
[JsonDerivedType(typeof(SetPolicy), "policy")]
[JsonDerivedType(typeof(RecordDrill), "drill")]
[JsonDerivedType(typeof(AddMember), "add")]
[JsonDerivedType(typeof(RemoveMember), "remove")]
[JsonDerivedType(typeof(ReplaceMember), "replace")]
[JsonDerivedType(typeof(MoveMember), "move")]
[JsonDerivedType(typeof(NoteRefusal), "refused")]
public abstract record OperatorCommand(OperatorNote By)
{
    /// <summary>Whether to say only what would happen, and change nothing.</summary>
    public bool DryRun { get; init; }

    /// <summary>The command as operators call it.</summary>
    internal virtual string VerbName => "command";

    /// <summary>
    /// The first thing that is wrong with the command, with the field's name; null where all is well-formed. Whether it fits is for the
    /// coordinator to say.
    /// </summary>
    internal (string Field, string Message)? FindProblem() => CommandFields.Check(By) ?? CheckFields();

    /// <summary>
    /// The command for the log, where the state alone decides what comes of it; null where the coordinator must look first.
    /// </summary>
    internal virtual Command? ForLog() => null;

    /// <summary>What is wrong with the fields of its own, or null.</summary>
    private protected virtual (string Field, string Message)? CheckFields() => null;

    /// <summary>The election that the command is about, or null.</summary>
    [JsonIgnore]
    public virtual string? About => null;

    /// <summary>Approves a promotion request in that revision. With enough approvals its candidate is promoted.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="Request">The request's number.</param>
    /// <param name="Revision">The revision that the operator has seen.</param>
    /// <param name="Candidate">Another candidate than the proposed one, or null.</param>
    /// <param name="Force">Whether to override what keeps the candidate from leading; needs a reason.</param>
    /// <param name="By">Who approves.</param>
    public sealed record Approve(string Election, long Request, int Revision, string? Candidate, bool Force, OperatorNote By)
        : OperatorCommand(By)
    {
        internal override string VerbName => "approve";

        /// <inheritdoc/>
        public override string? About => Election;

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? Positive("request", Request) ?? Positive("revision", Revision)
            ?? OptionalName("candidate", Candidate) ?? (Force ? Reason(By, "to force a promotion") : null);
    }

    /// <summary>Rejects a promotion request in that revision: its candidate is not proposed again during this vacancy.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="Request">The request's number.</param>
    /// <param name="Revision">The revision that the operator has seen.</param>
    /// <param name="By">Who rejects.</param>
    public sealed record Reject(string Election, long Request, int Revision, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "reject";

        /// <inheritdoc/>
        public override string? About => Election;

        internal override Command ForLog() => new Command.RejectRequest(Election, Request, Revision, By);

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? Positive("request", Request) ?? Positive("revision", Revision) ?? Reason(By, "to reject");
    }

    /// <summary>Promotes a member into a vacancy without a request. With force it first deposes a live leader (rule 7).</summary>
    /// <param name="Election">The election.</param>
    /// <param name="ExpectedTerm">The term that the operator has seen: that of the leader or, in a vacancy, of the last.</param>
    /// <param name="Candidate">The member to promote.</param>
    /// <param name="Force">Whether to override what keeps the candidate from leading, a live leader included; needs a reason.</param>
    /// <param name="By">Who promotes.</param>
    public sealed record PromoteMember(string Election, long ExpectedTerm, string Candidate, bool Force, OperatorNote By)
        : OperatorCommand(By)
    {
        internal override string VerbName => "promote";

        /// <inheritdoc/>
        public override string? About => Election;

        /// <summary>
        /// Deposing a leader ends all of its leaderships. If you authorize operators per election, set this to the
        /// <see cref="ClusterStatus.AuditCount"/> of the status in which you checked them: a leader that was promoted anywhere since
        /// then is not deposed. Default: null, for no such check.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public long? AuthorizedAtAuditCount { get; init; }

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election)
            ?? Name("candidate", Candidate)
            ?? NotNegative("expectedTerm", ExpectedTerm)
            ?? NotNegative("authorizedAtAuditCount", AuthorizedAtAuditCount)
            ?? Reason(By, "to promote");
    }

    /// <summary>Moves a leadership to the target, or to the best other candidate.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="Target">The member to promote, or null for the best other candidate.</param>
    /// <param name="By">Who asks.</param>
    public sealed record HandOverLeadership(string Election, string? Target, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "hand-over";

        /// <inheritdoc/>
        public override string? About => Election;

        /// <summary>
        /// The term of the leadership that the operator has seen, and means: when another term has begun, the command is refused. Null for
        /// any term.
        /// </summary>
        public long? ExpectedTerm { get; init; }

        /// <summary>
        /// Whether nobody chose the next leader: a drill or a balance asks. Otherwise an operator did, and a balance leaves the leadership
        /// there.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsRoutine { get; init; }

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? OptionalName("target", Target) ?? NotNegative("expectedTerm", ExpectedTerm);
    }

    /// <summary>Lets the leader release, without naming a successor: what follows is decided by the election's policy.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="By">Who asks.</param>
    public sealed record ResignLeader(string Election, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "resign";

        /// <inheritdoc/>
        public override string? About => Election;

        /// <summary>
        /// The term of the leadership that the operator has seen, and means: when another term has begun, the command is refused. Null for
        /// any term.
        /// </summary>
        public long? ExpectedTerm { get; init; }

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? NotNegative("expectedTerm", ExpectedTerm) ?? Reason(By, "to let a leader resign");
    }

    /// <summary>
    /// Ends the session of a leader that does not answer, after its lease has run out (rule 7). For code only: operators promote another
    /// member by force, which does this too.
    /// </summary>
    /// <param name="Election">The election.</param>
    /// <param name="Term">The term of the leadership to end.</param>
    /// <param name="By">Who asks.</param>
    public sealed record DeposeLeader(string Election, long Term, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "depose";

        /// <inheritdoc/>
        public override string? About => Election;

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? Positive("term", Term) ?? Reason(By, "to depose a leader");
    }

    /// <summary>Keeps a member from leading: what it leads is handed over.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="By">Who asks.</param>
    public sealed record DrainMember(string Member, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "drain";

        private protected override (string Field, string Message)? CheckFields() =>
            Name("member", Member) ?? Reason(By, "to drain a member");
    }

    /// <summary>Lets a drained member lead again.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="By">Who asks.</param>
    public sealed record UndrainMember(string Member, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "undrain";

        private protected override (string Field, string Message)? CheckFields() =>
            Name("member", Member);
    }

    /// <summary>Changes which members vote. The answer comes once a majority of the next list has taken over.</summary>
    /// <param name="Member">The member that the command is about.</param>
    /// <param name="By">Who asks.</param>
    public abstract record ChangeMember(string Member, OperatorNote By) : OperatorCommand(By)
    {
        /// <summary>The address that the operator gives, or null.</summary>
        internal virtual string? GivenAddress => null;

        private protected override (string Field, string Message)? CheckFields() =>
            Name("member", Member)
            ?? (GivenAddress is { } address ? Address("address", address) : null)
            ?? Reason(By, "to change who votes");
    }

    /// <summary>Gives a member that has joined, and keeps a data directory, a vote.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="By">Who asks.</param>
    public sealed record AddMember(string Member, OperatorNote By) : ChangeMember(Member, By)
    {
        /// <summary>Where the others are to dial it, as <c>host:port</c>; null for the address at which it answers now.</summary>
        public string? Address { get; init; }

        internal override string? GivenAddress => Address;

        internal override string VerbName => "add-member";
    }

    /// <summary>Takes a member's vote. Its process may go on, as a member without a vote.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="By">Who asks.</param>
    public sealed record RemoveMember(string Member, OperatorNote By) : ChangeMember(Member, By)
    {
        internal override string VerbName => "remove-member";
    }

    /// <summary>Gives the vote of a member that is gone to one that has joined, in one step.</summary>
    /// <param name="Member">The member that is gone.</param>
    /// <param name="Next">The member that votes in its place.</param>
    /// <param name="By">Who asks.</param>
    public sealed record ReplaceMember(string Member, string Next, OperatorNote By) : ChangeMember(Member, By)
    {
        /// <inheritdoc cref="AddMember.Address"/>
        public string? Address { get; init; }

        internal override string? GivenAddress => Address;

        internal override string VerbName => "replace-member";

        private protected override (string Field, string Message)? CheckFields() => base.CheckFields() ?? Name("next", Next);
    }

    /// <summary>Tells all members that one that votes is at another address.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="Address">Where the others are to dial it, as <c>host:port</c>.</param>
    /// <param name="By">Who asks.</param>
    public sealed record MoveMember(string Member, string Address, OperatorNote By) : ChangeMember(Member, By)
    {
        // A caller without nullable reference types may leave it out.
        internal override string? GivenAddress => Address ?? "";

        internal override string VerbName => "move-member";
    }

    /// <summary>Freezes an election: no promotion and no request until it is resumed, or the time is over.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="DurationMs">For how long, in milliseconds; null until resumed.</param>
    /// <param name="By">Who asks.</param>
    public sealed record PauseElection(string Election, long? DurationMs, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "pause";

        /// <inheritdoc/>
        public override string? About => Election;

        internal override Command ForLog() => new Command.SetPause(Election, By, DurationMs);

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? PauseDuration("durationMs", DurationMs) ?? Reason(By, "to pause an election");
    }

    /// <summary>Ends a pause.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="By">Who asks.</param>
    public sealed record ResumeElection(string Election, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "resume";

        /// <inheritdoc/>
        public override string? About => Election;

        internal override Command ForLog() => new Command.ClearPause(Election, By);

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election);
    }

    /// <summary>Gives an election another policy.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="Policy">The new policy, as a whole.</param>
    /// <param name="By">Who asks.</param>
    public sealed record SetPolicy(string Election, PromotionPolicy Policy, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => "policy";

        /// <inheritdoc/>
        public override string? About => Election;

        /// <summary>
        /// The revision of the policy that the operator has seen: a change of any other is refused. Null for any revision.
        /// </summary>
        public int? ExpectedRevision { get; init; }

        /// <summary>
        /// Whether the policy follows the members' settings from now on: <see cref="Policy"/> counts until all of them say the same.
        /// Default: false, and the policy stays until an operator changes it.
        /// </summary>
        public bool FollowsSettings { get; init; }

        internal override Command ForLog() => new Command.ChangePolicy(Election, Policy, By)
        {
            ExpectedRevision = ExpectedRevision,
            FollowsSettings = FollowsSettings,
        };

        private protected override (string Field, string Message)? CheckFields() =>
            Name("election", Election) ?? Check(Policy) ?? Range("expectedRevision", ExpectedRevision, 1, int.MaxValue)
            ?? Reason(By, "to change a policy");
    }

    /// <summary>Records a rehearsed hand-over there and back, with what was measured.</summary>
    /// <param name="Election">The election.</param>
    /// <param name="From">The member that led before and after.</param>
    /// <param name="To">The member that led meanwhile.</param>
    /// <param name="GapsMs">The milliseconds without a leader: there, and back.</param>
    /// <param name="By">Who asked for the drill.</param>
    public sealed record RecordDrill(string Election, string From, string To, IReadOnlyList<double> GapsMs, OperatorNote By)
        : OperatorCommand(By)
    {
        internal override string VerbName => "drill";

        /// <inheritdoc/>
        public override string? About => Election;

        internal override Command ForLog() => new Command.NoteDrill(Election, From, To, [.. GapsMs], By);
    }

    /// <summary>Records that a command was refused before it reached the coordinator: it was not well-formed.</summary>
    /// <param name="Verb">The command.</param>
    /// <param name="Election">The election it was about, or null.</param>
    /// <param name="Field">The field that is wrong, or null.</param>
    /// <param name="Message">Why it was refused.</param>
    /// <param name="By">Who asked.</param>
    public sealed record NoteRefusal(string Verb, string? Election, string? Field, string Message, OperatorNote By) : OperatorCommand(By)
    {
        internal override string VerbName => Verb;

        /// <inheritdoc/>
        public override string? About => Election;

        internal override Command ForLog() =>
            new Command.Refuse(Election, By, Message)
            {
                Outcome = OperatorOutcome.Invalid,
                Verb = Verb,
                Field = Field,
            };
    }
}
