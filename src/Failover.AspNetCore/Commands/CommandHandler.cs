using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Serialization;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Reads an operator command, executes it at most once and returns the outcome. Malformed commands are also audited.</summary>
internal sealed class CommandHandler(ManagementApi api)
{
    /// <summary>Requests the message reworded for display. By default it is returned as recorded, because scripts rely on it.</summary>
    private const string WordingHeader = "Failover-Wording";

    private readonly RejectionLog _rejections = new(api);
    private readonly ResourceGuard _guard = new(api);

    /// <summary>Handles one command from an authorized caller.</summary>
    public async Task HandleAsync<TBody>(HttpContext context, Caller caller, CommandDefinition<TBody> command)
        where TBody : CommandBody
    {
        var actor = CommandActor.Of(caller);
        TBody body;
        OperatorCommand request;
        try
        {
            var key = IdempotencyKey.Accept(context);
            var name = RequestValues.ReadName(context);
            body = await BodyReader.ReadAsync(context.Request, command.Type);
            request = command.CreateFor(caller, key, name, body);
        }
        catch (ProblemException rejection)
        {
            var name = (string)context.Request.RouteValues[RequestValues.Name]!;
            var election = !command.IsAboutMember && NameSyntax.IsValidElection(name) ? name : null;
            await _rejections.RecordAsync(context, caller, command.Verb, election, rejection.Problem);
            throw;
        }

        request = await _guard.CheckAsync(request, caller);
        var review = new PolicyReview(context, api.Operations, [request]);
        var drained = request is OperatorCommand.DrainMember drain && command.Approves?.Invoke(body) == true
            ? await api.Operations.DrainAsync(drain, approve: true, context.RequestAborted)
            : null;
        OperatorResult result;
        if (drained is not null)
        {
            result = new OperatorResult(drained.Key, drained.Outcome, drained.Message) { Field = drained.Field };
        }
        else if (command.IsDrill && request is OperatorCommand.HandOverLeadership handover)
        {
            result = await api.Operations.DrillAsync(handover, context.RequestAborted);
        }
        else
        {
            result = await api.Operations.ExecuteAsync(request, context.RequestAborted);
        }

        api.Logger.Answered(
            actor,
            caller.Method,
            caller.Address,
            request.DryRun ? $"a dry run of {command.Verb}" : command.Verb,
            RequestValues.ReadName(context),
            request.By.Key,
            result.Outcome,
            ResultText.WithoutDryRun(result.Message));
        if (!caller.Elections.SeesAll && result is { Outcome: OperatorOutcome.NotFound, Election: not null, Request: 0 })
        {
            // The election was removed after the access check, and the coordinator's message lists hidden elections.
            throw await api.ViewFor(caller).UnknownAsync(RequestValues.ReadName(context));
        }

        result = command.ChangesVoters && result.Done && IsForDisplay(context)
            ? result with { Message = DescribeVoters(request, result.Message, api.Operations.Status.Voters) }
            : WithRequestedWording(context, result);
        if (!result.Done)
        {
            await ResponseWriter.ProblemAsync(context, Problems.Of(result));
        }
        else if (drained is null)
        {
            await review.WriteAsync(context, result, FailoverJson.Default.OperatorResult, [result]);
        }
        else
        {
            await ResponseWriter.JsonAsync(context, drained with { Message = result.Message }, FailoverJson.Default.DrainResult);
        }
    }

    public static OperatorResult WithRequestedWording(HttpContext context, OperatorResult result) =>
        IsForDisplay(context) ? result with { Message = DisplayText.WithKeys(result.Message) } : result;

    public static bool IsForDisplay(HttpContext context) => context.Request.Headers[WordingHeader] == "display";

    private static string DescribeVoters(OperatorCommand command, string message, VoterHealth? voters) => command switch
    {
        OperatorCommand.AddMember { DryRun: true } add => VoterText.DescribeDryRun(message, voters, removed: null, add.Member),
        OperatorCommand.RemoveMember { DryRun: true } remove => VoterText.DescribeDryRun(message, voters, remove.Member, added: null),
        OperatorCommand.ReplaceMember { DryRun: true } replace => VoterText.DescribeDryRun(message, voters, replace.Member, replace.Next),
        _ => VoterText.DescribeChange(message, voters),
    };
}
