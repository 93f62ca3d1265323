using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Serialization;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Rebalances the leaderships that the caller may operate.</summary>
internal sealed class BalanceRoutes(ManagementApi api)
{
    private const string Verb = "balance";

    private readonly RejectionLog _rejections = new(api);

    public IEnumerable<FailoverRoute> All() =>
    [
        new()
        {
            Method = HttpMethods.Post,
            Pattern = $"/{Verb}",
            AccessLevel = AccessLevel.Operate,
            Id = Verb,
            Summary = "Distributes leaderships evenly with a batch of handovers. Repeat the request until 'remaining' is 0.",
            Body = typeof(BalanceBody),
            Response = typeof(BalanceReport),
            Problems = [400, 404, 413, 415, 503],
            Handle = BalanceAsync,
        },
    ];

    private async Task BalanceAsync(HttpContext context, Caller caller)
    {
        var actor = CommandActor.Of(caller);
        BalanceBody body;
        OperatorNote by;
        try
        {
            var key = IdempotencyKey.Accept(context);
            body = await BodyReader.ReadAsync(context.Request, HttpJson.Of<BalanceBody>());
            by = caller.CreateNote(key, TextRule.ReadReason(body.Reason, isRequired: false));
            BulkSelection.RejectEmpty(body.Select);
        }
        catch (ProblemException rejection)
        {
            await _rejections.RecordAsync(context, caller, Verb, election: null, rejection.Problem);
            throw;
        }

        var request = new BalanceRequest(by)
        {
            Approve = body.Approve,
            ExpectedPlan = body.ExpectedPlan,
            IncludeChosen = body.IncludeChosen,
            DryRun = body.DryRun,
        };
        request = caller.Elections == ElectionAccess.Everything
            ? request with { Selector = body.Select }
            : request with { Elections = await FindElectionsAsync(caller, body.Select, context.RequestAborted) };
        var report = await api.Operations.BalanceAsync(request, context.RequestAborted);
        var moves = report.Moves.Count + report.Remaining;
        if (report.IsDryRun || report.IsAwaitingApproval)
        {
            api.Logger.BalancePlanned(actor, caller.Method, caller.Address, report.IsDryRun ? "previewed" : "approved", by.Key, moves);
        }
        else
        {
            var moved = report.Moves.Count(move => move.Outcome == OperatorOutcome.Done);
            api.Logger.Balanced(actor, caller.Method, caller.Address, by.Key, moved, moves);
        }

        await ResponseWriter.JsonAsync(context, report, FailoverJson.Default.BalanceReport);
    }

    /// <summary>The selected elections that the caller may operate.</summary>
    private async ValueTask<IReadOnlySet<string>> FindElectionsAsync(
        Caller caller, ElectionSelector? selector, CancellationToken cancellationToken)
    {
        var allowed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var election in await api.ViewFor(caller).SelectAsync(selector ?? ElectionSelector.All, cancellationToken))
        {
            if (await caller.Elections.OperatesAsync(election.Name))
            {
                allowed.Add(election.Name);
            }
        }

        return allowed;
    }
}
