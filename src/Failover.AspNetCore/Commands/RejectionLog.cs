using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Logs and audits malformed commands from authorized operators.</summary>
internal sealed class RejectionLog(ManagementApi api)
{
    /// <summary>Records a rejected command under a new idempotency key.</summary>
    public async Task RecordAsync(HttpContext context, Caller caller, string verb, string? election, Problem problem)
    {
        api.Logger.Malformed(caller.Actor!, caller.Method, caller.Address, verb, problem.Detail);
        var auditFailure = await new RejectionRecorder(api.Operations, api.Clock).RecordAsync(
            verb,
            election,
            problem.Field,
            problem.Detail,
            caller.CreateNote(IdempotencyKey.Create(), reason: null),
            context.RequestAborted);
        if (auditFailure is not null)
        {
            api.Logger.RefusalNotRecorded(verb, caller.Actor!, auditFailure);
        }
    }
}
