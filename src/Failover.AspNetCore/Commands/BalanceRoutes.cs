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
            Body = typeof(PlainBody),
            Response = typeof(BalanceReport),
            Problems = [400, 413, 415, 503],
            Handle = BalanceAsync,
        },
    ];

    private async Task BalanceAsync(HttpContext context, Caller caller)
    {
        var actor = CommandActor.Of(caller);
        PlainBody body;
        OperatorNote by;
        try
        {
            var key = IdempotencyKey.Read(context.Request);
            context.Response.Headers[IdempotencyKey.Header] = key;
            RequestValues.CheckQuery(context.Request);
            body = await BodyReader.ReadAsync(context.Request, HttpJson.Of<PlainBody>());
            by = caller.CreateNote(key, TextRule.ReadReason(body.Reason, isRequired: false));
        }
        catch (ProblemException rejection)
        {
            await _rejections.RecordAsync(context, caller, Verb, election: null, rejection.Problem);
            throw;
        }

        var report = await api.Operations.BalanceAsync(by, await FindElectionsAsync(caller), body.DryRun, context.RequestAborted);
        api.Logger.Balanced(
            actor,
            caller.Method,
            caller.Address,
            by.Key,
            report.Moves.Count(move => move.Outcome == OperatorOutcome.Done),
            report.Moves.Count + report.Remaining);
        await ResponseWriter.JsonAsync(context, report, FailoverJson.Default.BalanceReport);
    }

    /// <summary>The elections that the caller may operate; null for all.</summary>
    private async ValueTask<IReadOnlySet<string>?> FindElectionsAsync(Caller caller)
    {
        if (caller.Elections == ElectionAccess.Everything)
        {
            return null;
        }

        var allowed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var election in api.Operations.Status.Elections)
        {
            if (await caller.Elections.OperatesAsync(election.Name))
            {
                allowed.Add(election.Name);
            }
        }

        return allowed;
    }
}
