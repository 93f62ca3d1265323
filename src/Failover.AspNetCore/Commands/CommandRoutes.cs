using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>The endpoints for operator commands.</summary>
internal sealed class CommandRoutes(ManagementApi api)
{
    private readonly CommandHandler _handler = new(api);
    private readonly BulkHandler _bulkHandler = new(api);

    public IEnumerable<FailoverRoute> All() =>
    [
        .. Both(new CommandDefinition<ApproveBody>("approve", HttpJson.Of<ApproveBody>(), ReasonRule.WithForce,
            "Approves a specific revision of a promotion request. The candidate is promoted once it has enough approvals.",
            (name, body, by) => new OperatorCommand.Approve(name, body.Request, body.Revision, body.Candidate, body.Force, by))
        {
            Check = body => NameRule.Check("candidate", body.Candidate),
            IsForced = body => body.Force,
        }, BulkForms.Approve),
        .. Both(new CommandDefinition<RejectBody>("reject", HttpJson.Of<RejectBody>(), ReasonRule.Required,
            "Rejects a specific revision of a promotion request. " +
            "The candidate is not proposed again during this vacancy, unless it restarts.",
            (name, body, by) => new OperatorCommand.Reject(name, body.Request, body.Revision, by)), BulkForms.Reject),
        .. Both(new CommandDefinition<PromoteBody>("promote", HttpJson.Of<PromoteBody>(), ReasonRule.Required,
            "Promotes a member without a promotion request. With 'force', a live leader is deposed first.",
            (name, body, by) => new OperatorCommand.PromoteMember(name, body.ExpectedTerm, body.Candidate, body.Force, by))
        {
            Check = body => NameRule.Check("candidate", body.Candidate),
        }, BulkForms.Promote),
        .. Both(new CommandDefinition<TargetBody>("hand-over", HttpJson.Of<TargetBody>(), ReasonRule.Optional,
            "Hands the leadership over to the target, or to the best other candidate.",
            HandOver)
        {
            Check = body => NameRule.Check("target", body.Target),
        }, BulkForms.HandOver),
        .. Both(new CommandDefinition<ResignBody>("resign", HttpJson.Of<ResignBody>(), ReasonRule.Required,
            "Makes the leader resign without naming a successor.",
            (name, body, by) => new OperatorCommand.ResignLeader(name, by) { ExpectedTerm = body.ExpectedTerm }), BulkForms.Resign),
        .. Both(new CommandDefinition<PauseBody>("pause", HttpJson.Of<PauseBody>(), ReasonRule.Required,
            "Suspends promotions and promotion requests until the election is resumed or the duration elapses.",
            (name, body, by) => new OperatorCommand.PauseElection(name, body.DurationMs, by)), BulkForms.Pause),
        .. Both(new CommandDefinition<PlainBody>("resume", HttpJson.Of<PlainBody>(), ReasonRule.Optional,
            "Resumes a paused election.",
            (name, _, by) => new OperatorCommand.ResumeElection(name, by)), BulkForms.Resume),
        .. Both(new CommandDefinition<PolicyBody>("policy", HttpJson.Of<PolicyBody>(), ReasonRule.Required,
            "Sets the election's promotion policy.",
            (name, body, by) => new OperatorCommand.SetPolicy(name, body.Policy, by)
            {
                ExpectedRevision = body.ExpectedRevision,
                FollowsSettings = body.FollowsSettings,
            })
        {
            Check = body => NameRule.Check("policy.name", body.Policy.Name),
        }, BulkForms.Policy),
        .. Both(new CommandDefinition<TargetBody>("drill", HttpJson.Of<TargetBody>(), ReasonRule.Optional,
            "Rehearses a failover: hands over to the target and back, and measures both vacancies.",
            HandOver)
        {
            IsDrill = true,
            Check = body => NameRule.Check("target", body.Target),
        }, BulkForms.Drill),
        .. Both(new CommandDefinition<PlainBody>("remove-election", HttpJson.Of<PlainBody>(), ReasonRule.Required,
            "Removes an election or a partition set of which no live member is a candidate. The first removal begins data format 3.",
            (name, _, by) => new OperatorCommand.RemoveElection(name, by))
        {
            Path = "remove",
            AcceptsPartitionSet = true,
        }, BulkForms.Remove),
        Post(new CommandDefinition<DrainBody>("drain", HttpJson.Of<DrainBody>(), ReasonRule.Required,
            "Hands over the member's leaderships and makes it ineligible to lead.",
            (name, body, by) => new OperatorCommand.DrainMember(name, by) { ExpectedPlan = body.ExpectedPlan })
        {
            IsAboutMember = true,
            Approves = body => body.Approve,
        }),
        Post(new CommandDefinition<PlainBody>("undrain", HttpJson.Of<PlainBody>(), ReasonRule.Optional,
            "Makes a drained member eligible to lead again.",
            (name, _, by) => new OperatorCommand.UndrainMember(name, by))
        {
            IsAboutMember = true,
        }),
        ChangeVoters("add", HttpJson.Of<AddBody>(),
            "Adds a voter. The member must have joined and must have a data directory.",
            (name, body, by) => new OperatorCommand.AddMember(name, by) { Address = body.Address }),
        ChangeVoters("remove", HttpJson.Of<PlainBody>(),
            "Removes a voter. It can continue to run as a non-voting member.",
            (name, _, by) => new OperatorCommand.RemoveMember(name, by)),
        ChangeVoters("replace", HttpJson.Of<ReplaceBody>(),
            "Replaces a lost voter with a member that has joined.",
            (name, body, by) => new OperatorCommand.ReplaceMember(name, body.Next, by) { Address = body.Address },
            body => NameRule.Check("next", body.Next)),
        ChangeVoters("move", HttpJson.Of<MoveBody>(),
            "Changes a voter's address on all members.",
            (name, body, by) => new OperatorCommand.MoveMember(name, body.Address, by)),
    ];

    private FailoverRoute ChangeVoters<TBody>(
        string path,
        JsonTypeInfo<TBody> type,
        string summary,
        Func<string, TBody, OperatorNote, OperatorCommand> create,
        Action<TBody>? check = null)
        where TBody : CommandBody =>
        Post(new CommandDefinition<TBody>($"{path}-member", type, ReasonRule.Required, summary, create)
        {
            Path = path,
            IsAboutMember = true,
            ChangesVoters = true,
            Check = check ?? (_ => { }),
        });

    /// <summary>Returns a command's endpoints for one election and for many.</summary>
    private FailoverRoute[] Both<TBody, TBulk>(CommandDefinition<TBody> command, BulkForm<TBulk, TBody> form)
        where TBody : CommandBody
        where TBulk : BulkBody =>
    [
        Post(command),
        new()
        {
            Method = HttpMethods.Post,
            Pattern = $"/bulk/{form.Path}",
            AccessLevel = AccessLevel.Operate,
            Id = InCamelCase($"bulk-{command.Verb}"),
            Summary = $"Executes '{command.Path}' on many elections. Returns 200 with a result for each, even if some of them failed.",
            Body = typeof(TBulk),
            Response = typeof(BulkResult),
            Problems = [400, 404, 413, 415, 503],
            Handle = (context, caller) => _bulkHandler.HandleAsync(context, caller, command, form),
        },
    ];

    private FailoverRoute Post<TBody>(CommandDefinition<TBody> command)
        where TBody : CommandBody => new()
        {
            Method = HttpMethods.Post,
            Pattern = $"/{(command.IsAboutMember ? "members" : "elections")}/{{name}}/{command.Path}",
            AccessLevel = AccessLevel.Operate,
            ConcernsAllElections = command.ChangesVoters,
            AcceptsPartitionSet = command.AcceptsPartitionSet,
            Id = InCamelCase(command.Verb),
            Summary = command.Summary,
            Body = typeof(TBody),
            Response = typeof(OperatorResult),
            ApprovalResponse = command.Approves is null ? null : typeof(DrainResult),
            Problems = [400, 404, 409, 412, 413, 415, 503, 504],
            Handle = (context, caller) => _handler.HandleAsync(context, caller, command),
        };

    private static string InCamelCase(string verb) =>
        string.Concat(verb.Split('-').Select((part, index) => index == 0 ? part : char.ToUpperInvariant(part[0]) + part[1..]));

    private static OperatorCommand.HandOverLeadership HandOver(string election, TargetBody body, OperatorNote by) =>
        new(election, body.Target, by) { ExpectedTerm = body.ExpectedTerm };
}
