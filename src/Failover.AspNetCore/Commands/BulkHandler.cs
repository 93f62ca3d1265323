using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Serialization;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Expands a bulk command into one ordinary command for each election that the caller may operate, and executes them.</summary>
internal sealed class BulkHandler(ManagementApi api)
{
    private readonly RejectionLog _rejections = new(api);

    public async Task HandleAsync<TBulk, TBody>(
        HttpContext context, Caller caller, CommandDefinition<TBody> command, BulkForm<TBulk, TBody> form)
        where TBulk : BulkBody
        where TBody : CommandBody
    {
        var actor = CommandActor.Of(caller);
        Plan plan;
        try
        {
            plan = await PlanAsync(context, caller, command, form);
        }
        catch (ProblemException rejection) when (rejection.Problem.Outcome == OperatorOutcome.Invalid)
        {
            await _rejections.RecordAsync(context, caller, command.Verb, election: null, rejection.Problem);
            throw;
        }

        if (plan is { Commands: [], Conflicts: [], Denied: [var first, ..] })
        {
            throw new ProblemException(
                StatusCodes.Status403Forbidden, $"you may see the selected elections, such as '{first}', but not operate any of them");
        }

        await api.Limits.CountElectionsAsync(AccessLevel.Operate, caller, plan.Commands.Count, context.RequestAborted);
        await RejectInvalidFieldsAsync(plan.Commands, context.RequestAborted);
        var review = new PolicyReview(context, api.Operations, plan.Commands);
        var executed = command.IsDrill
            ? await api.Operations.DrillAllAsync([.. plan.Commands.Cast<OperatorCommand.HandOverLeadership>()], context.RequestAborted)
            : await api.Operations.ExecuteAllAsync(plan.Commands, context.RequestAborted);
        OperatorResult[] results =
        [
            .. executed.Results.Concat(plan.Conflicts)
                .Concat(plan.Unknown.Select(name => new OperatorResult(plan.Key, OperatorOutcome.NotFound, "", name)))
                .Select(result => CommandHandler.WithRequestedWording(context, WithoutOtherElections(result))),
        ];
        var done = results.Count(result => result.Done);
        var verb = plan.IsDryRun ? $"a dry run of {command.Verb}" : command.Verb;
        api.Logger.BulkExecuted(
            actor,
            caller.Method,
            caller.Address,
            verb,
            results.Length + plan.Denied.Count,
            plan.Key,
            done,
            results.Length - done,
            plan.Denied.Count);
        var response = new BulkResult { Results = results, Skipped = plan.Skipped, Denied = plan.Denied };
        await review.WriteAsync(context, response, FailoverJson.Default.BulkResult, results);
    }

    /// <summary>The coordinator's message for a missing election lists others, which may be hidden from the caller.</summary>
    private static OperatorResult WithoutOtherElections(OperatorResult result) =>
        result is { Outcome: OperatorOutcome.NotFound, Request: 0 }
            ? result with { Message = $"there is no election '{result.Election}'" }
            : result;

    private async Task<Plan> PlanAsync<TBulk, TBody>(
        HttpContext context, Caller caller, CommandDefinition<TBody> command, BulkForm<TBulk, TBody> form)
        where TBulk : BulkBody
        where TBody : CommandBody
    {
        var key = IdempotencyKey.Accept(context);
        var body = await BodyReader.ReadAsync(context.Request, HttpJson.Of<TBulk>(), BodyReader.MaxBulkBytes);
        BulkSelection.Check(body, form.Preconditions);
        _ = TextRule.ReadReason(body.Reason, command.Reason == ReasonRule.Required);

        // An outdated view could select the wrong elections, or none, which would look like success.
        if (api.Operations.Outage is { } outage)
        {
            throw new ProblemException(StatusCodes.Status503ServiceUnavailable, $"the command was not executed: {outage}");
        }

        var selection = await BulkSelection.FindAsync(api, caller, body, command.AcceptsPartitionSet, context.RequestAborted);
        var plan = new Plan(key, body.DryRun, selection.Unknown);
        foreach (var (election, expected) in selection.Found)
        {
            // Only a selector skips elections. One that the body lists gets a result, even if the command no longer applies to it.
            if (expected is null && !form.Applies(body, election))
            {
                plan.Skipped.Add(election.Name);
            }
            else if (!await caller.Elections.OperatesAsync(election.Name))
            {
                plan.Denied.Add(election.Name);
            }
            else if (body is BulkApproveBody approval && FindSplit(approval, election, expected, key) is { } conflict)
            {
                plan.Conflicts.Add(conflict);
            }
            else
            {
                var single = form.ToSingle(body, election, expected) with { Reason = body.Reason, DryRun = body.DryRun };
                plan.Commands.Add(command.CreateFor(caller, key, election.Name, single));
            }
        }

        BulkSelection.CheckCount("select", plan.Commands.Count);
        return plan;
    }

    /// <summary>Only an operator who names a candidate for reviewed revisions may disagree with an earlier approval.</summary>
    private static OperatorResult? FindSplit(BulkApproveBody body, ElectionStatus election, ExpectedElection? expected, string key)
    {
        if (election.Request is not { } request || ApprovalChoice.WhyLeftOpen(request, body.Candidate) is not { } why)
        {
            return null;
        }

        // The coordinator reports an outdated revision.
        if (expected is not null
            && (body.Candidate is not null || (expected.Request, expected.Revision) != (request.Number, request.Revision)))
        {
            return null;
        }

        return new OperatorResult(key, OperatorOutcome.Conflict, why, election.Name, election.Term) { Request = request.Number };
    }

    /// <summary>The commands share their fields, so one dry run finds a mistake before it is audited for each election.</summary>
    private async Task RejectInvalidFieldsAsync(List<OperatorCommand> commands, CancellationToken cancellationToken)
    {
        if (commands is [var first, ..])
        {
            var trial = first with { DryRun = true, By = first.By with { Key = IdempotencyKey.Create(), Digest = null } };
            if (await api.Operations.ExecuteAsync(trial, cancellationToken) is
                { Outcome: OperatorOutcome.Invalid or OperatorOutcome.Unavailable } result)
            {
                throw new ProblemException(Problems.Of(result with { Key = first.By.Key, Election = null }));
            }
        }
    }

    private sealed record Plan(string Key, bool IsDryRun, IReadOnlyList<string> Unknown)
    {
        public List<OperatorCommand> Commands { get; } = [];

        public List<OperatorResult> Conflicts { get; } = [];

        public List<string> Skipped { get; } = [];

        public List<string> Denied { get; } = [];
    }
}
