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
        OperatorCommand request;
        try
        {
            request = await ReadAsync(context, caller, command);
        }
        catch (ProblemException rejection)
        {
            var name = (string)context.Request.RouteValues[RequestValues.Name]!;
            var election = !command.IsAboutMember && NameSyntax.IsValidElection(name) ? name : null;
            await _rejections.RecordAsync(context, caller, command.Verb, election, rejection.Problem);
            throw;
        }

        request = await _guard.CheckAsync(request, caller);
        var result = command.IsDrill && request is OperatorCommand.HandOverLeadership handover
            ? await api.Operations.DrillAsync(handover, context.RequestAborted)
            : await api.Operations.ExecuteAsync(request, context.RequestAborted);
        api.Logger.Answered(
            actor,
            caller.Method,
            caller.Address,
            command.Verb,
            RequestValues.ReadName(context),
            request.By.Key,
            result.Outcome,
            result.Message);
        if (!caller.Elections.SeesAll && result is { Outcome: OperatorOutcome.NotFound, Election: not null, Request: 0 })
        {
            // The election was removed after the access check, and the coordinator's message lists hidden elections.
            throw await api.ViewFor(caller).UnknownAsync(RequestValues.ReadName(context));
        }

        if (context.Request.Headers[WordingHeader] == "display")
        {
            result = result with { Message = DisplayText.Of(result.Message) };
        }

        await (result.Done
            ? ResponseWriter.JsonAsync(context, result, FailoverJson.Default.OperatorResult)
            : ResponseWriter.ProblemAsync(context, Problems.Of(result)));
    }

    private static async Task<OperatorCommand> ReadAsync<TBody>(HttpContext context, Caller caller, CommandDefinition<TBody> command)
        where TBody : CommandBody
    {
        var key = IdempotencyKey.Read(context.Request);
        context.Response.Headers[IdempotencyKey.Header] = key;
        RequestValues.CheckQuery(context.Request);
        var name = RequestValues.ReadName(context);
        var body = await BodyReader.ReadAsync(context.Request, command.Type);
        command.Check(body);
        var reason = TextRule.ReadReason(
            body.Reason, command.Reason == ReasonRule.Required || (command.Reason == ReasonRule.WithForce && command.IsForced(body)));
        var request = command.Create(name, body, caller.CreateNote(key, reason)) with { DryRun = body.DryRun };

        // The first handover of a drill must have a different digest from a plain handover.
        var digested = command.IsDrill && !request.DryRun ? request with { By = request.By with { Reason = $"drill: {reason}" } } : request;
        return request with { By = request.By with { Digest = CommandDigest.Of(digested) } };
    }
}
