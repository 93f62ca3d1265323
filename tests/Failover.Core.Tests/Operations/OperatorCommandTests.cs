namespace Failover.Core.Tests.Operations;

/// <summary>Each operator command provides its own name and validates its own fields.</summary>
public sealed class OperatorCommandTests
{
    private static readonly OperatorNote By = new("ann", "maintenance", "key");

    private static readonly OperatorCommand[] Commands =
    [
        new OperatorCommand.Approve("e", 1, 1, null, Force: false, By),
        new OperatorCommand.Reject("e", 1, 1, By),
        new OperatorCommand.PromoteMember("e", 1, "b", Force: false, By),
        new OperatorCommand.HandOverLeadership("e", null, By),
        new OperatorCommand.ResignLeader("e", By),
        new OperatorCommand.DeposeLeader("e", 1, By),
        new OperatorCommand.DrainMember("a", By),
        new OperatorCommand.UndrainMember("a", By),
        new OperatorCommand.PauseElection("e", null, By),
        new OperatorCommand.ResumeElection("e", By),
        new OperatorCommand.RemoveElection("e", By),
        new OperatorCommand.SetPolicy("e", PromotionPolicy.Automatic, By),
        new OperatorCommand.RecordDrill("e", "a", "b", [1, 2], By),
        new OperatorCommand.NoteRefusal("pause", "e", "reason", "is missing", By),
        new OperatorCommand.AddMember("d", By),
        new OperatorCommand.RemoveMember("d", By),
        new OperatorCommand.ReplaceMember("a", "d", By),
        new OperatorCommand.MoveMember("a", "host:1", By),
    ];

    [Fact]
    public void The_test_data_covers_every_command() => Assert.Equal(
        typeof(OperatorCommand).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(OperatorCommand)) && !type.IsAbstract).Select(type => type.Name).Order(),
        Commands.Select(command => command.GetType().Name).Order());

    [Fact]
    public void Every_command_has_a_verb_and_passes_validation() => Assert.All(Commands, command =>
    {
        Assert.NotEqual("command", command.VerbName);
        Assert.Null(command.FindProblem());
    });

    [Fact]
    public void An_invalid_name_is_rejected_in_every_name_field()
    {
        OperatorCommand[] wrong =
        [
            new OperatorCommand.ResumeElection("no name", By),
            new OperatorCommand.Approve("e", 1, 1, "no name", Force: false, By),
            new OperatorCommand.DrainMember("", By),
            new OperatorCommand.ReplaceMember("a", "no name", By),
            new OperatorCommand.SetPolicy("e", new PromotionPolicy { Name = "no name" }, By),
        ];
        Assert.Equal(["election", "candidate", "member", "next", "policy.name"], wrong.Select(command => command.FindProblem()?.Field));
    }

    [Fact]
    public void An_address_must_be_short_plain_text()
    {
        string?[] wrong = [null, "", "host\n:1", new string('a', 261)];

        Assert.All(wrong, address => Assert.Equal("address", new OperatorCommand.MoveMember("a", address!, By).FindProblem()?.Field));
        Assert.All(wrong[1..], address => Assert.Equal("address", new OperatorCommand.AddMember("a", By) { Address = address }.FindProblem()?.Field));
    }

    [Theory]
    [InlineData("", "k", null, "actor")]
    [InlineData("ann\n", "k", null, "actor")]
    [InlineData("ann", "two words", null, "Idempotency-Key")]
    [InlineData("ann", "k", "first\nsecond", "reason")]
    [InlineData("ann", "k", null, "reason")]
    public void Actor_reason_and_key_are_validated_for_all_commands(string actor, string key, string? reason, string field) =>
        Assert.Equal(field, new OperatorCommand.DrainMember("a", new OperatorNote(actor, reason, key)).FindProblem()?.Field);

    [Theory]
    [InlineData("restart (drain of w1, plan 00, approved 2026-03-01T12:00:00.000Z)", "reason")]
    [InlineData("restart (balance, plan 00, approved 2026-03-01T12:00:00.000Z, successor w2)", "reason")]
    [InlineData("restart (drain of w1, plan 00)", "reason")]
    [InlineData("(drain of w1, plan 00, approved 2026-03-01T12:00:00.000Z)", "reason")]
    [InlineData("restart (drain of w1)", null)]
    [InlineData("see (drain of w1, plan 00) in the audit trail", null)]
    public void A_reason_must_not_end_like_the_record_of_an_approved_plan(string reason, string? field) =>
        Assert.Equal(field, new OperatorCommand.ResignLeader("e", new OperatorNote("ann", reason, "key")).FindProblem()?.Field);

    [Theory]
    [InlineData(0, null, null, "policy.approvals")]
    [InlineData(6, null, null, "policy.approvals")]
    [InlineData(1, 31, null, "policy.mostPromotions")]
    [InlineData(1, 1, 999L, "policy.requestTimeoutMs")]
    [InlineData(1, null, null, "policy.mostPromotions")]
    public void A_policy_stays_within_its_limits(int approvals, int? most, long? timeoutMs, string field)
    {
        var policy = new PromotionPolicy { Name = PromotionPolicy.WithinLimitsName, Approvals = approvals, MostPromotions = most, RequestTimeoutMs = timeoutMs };
        Assert.Equal(field, new OperatorCommand.SetPolicy("e", policy, By).FindProblem()?.Field);
    }
}
