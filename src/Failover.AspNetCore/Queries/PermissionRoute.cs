using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Queries;

/// <summary>Returns the caller's permissions.</summary>
internal sealed class PermissionRoute(ManagementApi api)
{
    public FailoverRoute Route => new()
    {
        Method = HttpMethods.Get,
        Pattern = "/permissions",
        AccessLevel = AccessLevel.View,
        Id = "getPermissions",
        Summary = "Returns what you may view and operate.",
        Response = typeof(Permissions),
        Handle = async (context, caller) =>
            await ResponseWriter.JsonAsync(context, await FindAsync(context, caller), HttpJson.Of<Permissions>()),
    };

    private async Task<Permissions> FindAsync(HttpContext context, Caller caller)
    {
        // Read this first: evaluating the operate policy may authenticate the caller with a different scheme.
        var seen = await api.ViewFor(caller).StatusAsync();
        var operated = await api.Authorizer.FindOperatedAsync(context);
        List<string> elections = [];
        List<string> members = [];
        if (operated is not null && operated != ElectionAccess.Everything)
        {
            foreach (var election in seen.Elections)
            {
                if (!await operated.OperatesAsync(election.Name))
                {
                    elections.Add(election.Name);
                }
            }

            var all = api.Operations.Status;
            foreach (var member in all.Members)
            {
                if (!await operated.OperatesMemberAsync(member.Name, caller.Actor, all))
                {
                    members.Add(member.Name);
                }
            }
        }

        return new Permissions
        {
            SeesAll = caller.Elections.SeesAll,
            Operates = operated is not null,
            ChangesVoters = operated is not null && await operated.OperatesAllAsync(api.Operations.Status),
            ExceptElections = elections,
            ExceptMembers = members,
        };
    }
}
