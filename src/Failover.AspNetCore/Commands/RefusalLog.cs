using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Logs and audits malformed commands from authorized operators.</summary>
internal sealed class RefusalLog(OperatorInterface http)
{
    /// <summary>Records a rejected command under a new idempotency key.</summary>
    public async Task RecordAsync(HttpContext context, Caller caller, string verb, string? election, Problem problem)
    {
        http.Logger.Malformed(caller.Actor!, caller.Method, caller.Address, verb, problem.Detail);
        var problemOfRecord = await new RefusalRecorder(http.Operations, http.Clock).RecordAsync(
            verb,
            election,
            problem.Field,
            problem.Detail,
            caller.Sign(IdempotencyKey.Create(), reason: null),
            context.RequestAborted);
        if (problemOfRecord is not null)
        {
            http.Logger.RefusalNotRecorded(verb, caller.Actor!, problemOfRecord);
        }
    }
}
