using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.Shared;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Failover.AspNetCore.Routing;

/// <summary>
/// Rejects requests for an election or a member that the caller may not access. The check is based on the path, so that no endpoint can
/// omit it, and runs before the body is read.
/// </summary>
internal sealed class ResourceGuard(ManagementApi api)
{
    /// <summary>Checks an authorized caller's access to the election or member in the path.</summary>
    /// <exception cref="ProblemException">The caller may not see it (404) or may not operate it (403).</exception>
    public async ValueTask CheckAsync(HttpContext context, FailoverRoute route, Caller caller)
    {
        // An invalid name is rejected later, when the handler reads it.
        if (caller.Elections == ElectionAccess.Everything
            || route.AccessLevel == AccessLevel.Open
            || context.GetRouteValue(RequestValues.Name) is not string name
            || !NameSyntax.IsValidElection(name))
        {
            return;
        }

        if (route.AcceptsPartitionSet
            && (await api.ViewFor(caller).StatusAsync()).PartitionSets.FirstOrDefault(set => set.Name == name) is { } seen)
        {
            await CheckPartitionsAsync(caller, new PartitionSet(name, seen.Count));
        }
        else if (route.IsAboutElection)
        {
            await CheckElectionAsync(route.AccessLevel, caller, name);
        }
        else if (route.IsAboutMember && route.AccessLevel == AccessLevel.Operate)
        {
            await CheckMemberAsync(caller, name, route.ConcernsAllElections);
        }
    }

    /// <summary>Checks what only the body reveals: a forced promotion may depose a leader, which ends all of its leaderships.</summary>
    /// <returns>The command to execute.</returns>
    /// <exception cref="ProblemException">The leader also leads an election that the caller may not operate (403).</exception>
    public async ValueTask<OperatorCommand> CheckAsync(OperatorCommand command, Caller caller)
    {
        if (caller.Elections == ElectionAccess.Everything || command is not OperatorCommand.PromoteMember { Force: true } promotion)
        {
            return command;
        }

        var status = CurrentStatus();
        var election = status.Elections.FirstOrDefault(election => election.Name == promotion.Election);
        if (election?.Leader?.Member is { } leader
            && election.Term == promotion.ExpectedTerm
            && leader != promotion.Candidate
            && !await caller.Elections.OperatesAllLedByAsync(leader, status))
        {
            throw Forbid(
                $"deposing '{leader}' would also end its leadership of elections that you may not operate: " +
                "use a handover instead, or contact an operator of all elections that it leads");
        }

        // The leader may be promoted elsewhere before it is deposed; only the coordinator can see that.
        return await caller.Elections.OperatesAllAsync(status)
            ? promotion
            : promotion with { AuthorizedAtAuditCount = status.AuditCount };
    }

    private ClusterStatus CurrentStatus()
    {
        var status = api.Operations.Status;
        return status.HasSession
            ? status
            : throw new ProblemException(
                StatusCodes.Status503ServiceUnavailable,
                $"{status.Member} has no session, so it cannot check which elections the command affects: retry, or use another member");
    }

    private async Task CheckElectionAsync(AccessLevel level, Caller caller, string name)
    {
        _ = await api.ViewFor(caller).FindElectionAsync(name);
        if (level == AccessLevel.Operate && !await caller.Elections.OperatesAsync(name))
        {
            throw Forbid($"you may see the election '{name}', but not operate it");
        }
    }

    private static async Task CheckPartitionsAsync(Caller caller, PartitionSet set)
    {
        foreach (var partition in set.Partitions)
        {
            if (!await caller.Elections.OperatesAsync(partition.Election))
            {
                throw Forbid($"you may not operate every partition of '{set.Name}'");
            }
        }
    }

    private async Task CheckMemberAsync(Caller caller, string name, bool concernsAll)
    {
        var status = CurrentStatus();
        if (concernsAll && !await caller.Elections.OperatesAllAsync(status))
        {
            throw Forbid("a membership change affects every election, and you may not operate all of them: contact an operator who may");
        }

        if (!await caller.Elections.OperatesMemberAsync(name, caller.Actor, status))
        {
            throw Forbid($"'{name}' may lead elections that you may not operate: contact an operator who may operate all of them");
        }
    }

    private static ProblemException Forbid(string detail) => new(StatusCodes.Status403Forbidden, detail);
}
