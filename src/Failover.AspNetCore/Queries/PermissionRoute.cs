using Failover.AspNetCore.Access;
using Failover.AspNetCore.Contracts;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Queries;

/// <summary>Returns the caller's name and permissions.</summary>
internal sealed class PermissionRoute(ManagementApi api)
{
    public FailoverRoute Route => new()
    {
        Method = HttpMethods.Get,
        Pattern = "/permissions",
        AccessLevel = AccessLevel.View,
        Id = "getPermissions",
        Summary = "Returns your name, and what you may view and operate.",
        Response = typeof(Permissions),
        Handle = async (context, caller) =>
            await ResponseWriter.JsonAsync(context, await FindAsync(context, caller), HttpJson.Of<Permissions>()),
    };

    private async Task<Permissions> FindAsync(HttpContext context, Caller caller)
    {
        // Read these first: evaluating the operate policy may authenticate the caller with a different scheme.
        var seen = await api.ViewFor(caller).StatusAsync();
        var canSignOut = context.User.HasClaim(claim => claim.Type == Permissions.SignOutClaim);

        var sender = await api.Authorizer.FindOperatorAsync(context, caller);
        var operated = sender?.Elections;
        var actor = (sender ?? caller).Actor;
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
                if (!await operated.OperatesMemberAsync(member.Name, actor, all))
                {
                    members.Add(member.Name);
                }
            }
        }

        return new Permissions
        {
            Actor = actor,
            CanSignOut = canSignOut,
            SeesAll = caller.Elections.SeesAll,
            Operates = operated is not null,
            ChangesVoters = operated is not null && await operated.OperatesAllAsync(api.Operations.Status),
            ExceptElections = elections,
            ExceptMembers = members,
        };
    }
}
