namespace Failover.AspNetCore.Contracts;

/// <summary>The bulk form of each command on elections, for both the server and the CLI.</summary>
internal static class BulkForms
{
    public const string Request = "request";
    public const string Revision = "revision";
    public const string Term = "term";
    public const string PolicyRevision = "policyRevision";

    public static BulkForm<BulkApproveBody, ApproveBody> Approve { get; } = new(
        "approve",
        [Request, Revision],
        (_, election) => election.Request is not null,
        (body, election, expected) => new ApproveBody
        {
            Request = expected?.Request ?? election.Request!.Number,
            Revision = expected?.Revision ?? election.Request!.Revision,
            Candidate = body.Candidate,
            Force = body.Force,
        });

    public static BulkForm<BulkBody, RejectBody> Reject { get; } = new(
        "reject",
        [Request, Revision],
        (_, election) => election.Request is not null,
        (_, election, expected) => new RejectBody
        {
            Request = expected?.Request ?? election.Request!.Number,
            Revision = expected?.Revision ?? election.Request!.Revision,
        });

    public static BulkForm<BulkPromoteBody, PromoteBody> Promote { get; } = new(
        "promote",
        [Term],
        (_, election) => election.Leader is null,
        (body, election, expected) => new PromoteBody { Candidate = body.Candidate, ExpectedTerm = expected?.Term ?? election.Term });

    public static BulkForm<BulkTargetBody, TargetBody> HandOver { get; } = new(
        "hand-over",
        [Term],
        (body, election) => election.Leader is { } leader && leader.Member != body.Target,
        (body, _, expected) => new TargetBody { Target = body.Target, ExpectedTerm = expected?.Term });

    public static BulkForm<BulkTargetBody, TargetBody> Drill { get; } = HandOver with { Path = "drill" };

    public static BulkForm<BulkBody, ResignBody> Resign { get; } = new(
        "resign",
        [Term],
        (_, election) => election.Leader is not null,
        (_, _, expected) => new ResignBody { ExpectedTerm = expected?.Term });

    public static BulkForm<BulkPauseBody, PauseBody> Pause { get; } = new(
        "pause", [], (_, election) => election.Pause is null, (body, _, _) => new PauseBody { DurationMs = body.DurationMs });

    public static BulkForm<BulkBody, PlainBody> Resume { get; } = new(
        "resume", [], (_, election) => election.Pause is not null, (_, _, _) => new());

    public static BulkForm<BulkPolicyBody, PolicyBody> Policy { get; } = new(
        "policy",
        [PolicyRevision],
        (_, _) => true,
        (body, election, expected) => new PolicyBody
        {
            Policy = body.Policy ?? election.ConfiguredPolicy ?? election.Policy,
            ExpectedRevision = expected?.PolicyRevision,
            FollowsSettings = body.FollowsSettings,
        });

    public static BulkForm<BulkBody, PlainBody> Remove { get; } = new("remove", [], (_, _) => true, (_, _, _) => new());
}
