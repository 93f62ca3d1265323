using Failover.AspNetCore.Responses;
using Failover.Audit;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Access;

/// <summary>
/// A view of the cluster, filtered for one caller. Every authorized caller sees all members; elections and their audit records are filtered
/// by the application's policies.
/// </summary>
internal sealed class ClusterView(IFailoverOperations operations, ElectionAccess access, string? actor)
{
    /// <summary>The maximum number of records per read, which is all that the cluster retains.</summary>
    public const int MaxRecords = 1_000;

    private const int MaxLeadsListed = 100;
    /// <summary>Returns the current, filtered status.</summary>
    public ValueTask<ClusterStatus> StatusAsync() => FilterAsync(operations.Status);

    /// <summary>Removes the elections that the caller may not see from a status.</summary>
    public async ValueTask<ClusterStatus> FilterAsync(ClusterStatus status)
    {
        if (access.SeesAll)
        {
            return status;
        }

        var elections = new List<ElectionStatus>();
        foreach (var election in status.Elections)
        {
            if (await access.SeesAsync(election.Name))
            {
                elections.Add(election);
            }
        }

        var rejections = new List<RejectedRegistration>();
        foreach (var rejection in status.RejectedRegistrations)
        {
            if (await access.SeesAsync(rejection.Name))
            {
                rejections.Add(rejection);
            }
        }

        var keySources = new List<KeySourceProblem>();
        var groups = elections.Select(election => election.Group).ToHashSet();
        foreach (var problem in status.KeySourceProblems)
        {
            // A group whose source has never worked, or whose list is empty, has no election to show that the caller may see it.
            if (groups.Contains(problem.Group) || await access.SeesAsync(NameSyntax.AllOf(problem.Group)))
            {
                keySources.Add(problem);
            }
        }

        var stuckServices = new List<StuckService>();
        foreach (var stuck in status.StuckServices)
        {
            if (await access.SeesAsync(stuck.Election))
            {
                stuckServices.Add(stuck);
            }
        }

        // Recomputed, because a member's own list is truncated and may contain only hidden elections.
        var led = elections.ToLookup(election => election.Leader?.Member, election => election.Name);
        return status with
        {
            Elections = elections,
            PartitionSets = PartitionSetStatus.Summarize(elections),
            RejectedRegistrations = rejections,
            KeySourceProblems = keySources,
            StuckServices = stuckServices,
            Members = [.. status.Members.Select(member => member with { Leads = [.. led[member.Name].Take(MaxLeadsListed)] })],
        };
    }

    /// <summary>Returns the retained records after a record number, oldest first.</summary>
    public async ValueTask<IReadOnlyList<AuditRecord>> ReadAuditAsync(long after, int limit, string? election)
    {
        if (election is not null)
        {
            return await SelectAsync(ReadWithOlderDecisions(after, MaxRecords), limit, election);
        }

        // Without earlier decisions: clients verify this as one chain.
        return access.SeesAll
            ? operations.ReadAudit(after, limit)
            : await SelectAsync(operations.ReadAudit(after, MaxRecords), limit, election);
    }

    /// <summary>Retained records that operators caused, oldest first.</summary>
    public ValueTask<IReadOnlyList<AuditRecord>> ReadDecisionsAsync(long after, int limit, string? election) =>
        SelectAsync(operations.ReadDecisions(after), limit, election);

    /// <summary>Returns the retained records after a number, preceded by the retained decisions in the gap. Not filtered.</summary>
    public IReadOnlyList<AuditRecord> ReadWithOlderDecisions(long after, int limit)
    {
        var records = operations.ReadAudit(after, limit);
        return records is [var first, ..] && first.Number - 1 > after
            ? [.. operations.ReadDecisions(after).TakeWhile(decision => decision.Number < first.Number), .. records]
            : records;
    }

    /// <summary>Removes the records that the caller may not see.</summary>
    /// <remarks>
    /// A record for an election that does not exist comes from a mistyped command. Its error lists the existing elections, so only callers
    /// who see all of them may read it. The record of a removal lists none.
    /// </remarks>
    public async ValueTask<IReadOnlyList<AuditRecord>> FilterAsync(IReadOnlyList<AuditRecord> records)
    {
        if (access.SeesAll)
        {
            return records;
        }

        var visible = new List<AuditRecord>();
        foreach (var record in records)
        {
            if (IsMalformedCommand(record) && record.Actor != actor)
            {
                // The error quotes the request, which may name any election.
                visible.Add(record with { Reason = null });
            }
            else if (record.Election is not { } election
                || ((record.Verb == AuditVerbs.ElectionRemoved || operations.FindElection(election) is not null)
                    && await access.SeesAsync(election)))
            {
                visible.Add(record);
            }
            else if (DeposalRecords.IsDeposal(record))
            {
                // Like a drain it concerns the whole member, so only the name of the election is withheld.
                visible.Add(record with { Election = null });
            }
        }

        return visible;
    }

    /// <summary>Finds an election. A hidden election gets the same error as one that does not exist.</summary>
    /// <exception cref="ProblemException">The election does not exist or is hidden.</exception>
    public async ValueTask<ElectionStatus> FindElectionAsync(string name) =>
        await access.SeesAsync(name) && operations.FindElection(name) is { } found ? found : throw await UnknownAsync(name);

    /// <summary>Returns the visible elections that a selector matches. A hidden election is treated as one that does not exist.</summary>
    /// <exception cref="ElectionSelectorException">The selector is invalid, or names something unknown.</exception>
    public async ValueTask<IReadOnlyList<ElectionStatus>> SelectAsync(ElectionSelector selector, CancellationToken cancellationToken) =>
        selector.Select(await StatusAsync(), cancellationToken);

    /// <summary>Creates the 404 error for an unknown election, which lists the visible elections.</summary>
    public async ValueTask<ProblemException> UnknownAsync(string name)
    {
        const int max = 10;
        var elections = (await StatusAsync()).Elections;
        string[] names = [.. elections.Select(one => one.Group is { } group ? NameSyntax.AllOf(group) : one.Name).Distinct()];
        var list = names.Length == 0 ? "none yet" : string.Join(", ", names.Take(max)) + (names.Length > max ? " …" : "");
        var advice = ElectionNames.Hint(name, elections.Select(election => election.Name))
            ?? $"there {(elections.Count == 1 ? "is" : "are")} {list}";
        return new ProblemException(Problems.Create(StatusCodes.Status404NotFound, $"there is no election '{name}'; {advice}") with
        {
            Election = name,
        });
    }

    /// <summary>Such a command is recorded without an election and an operator's reason, so the error takes the reason's place.</summary>
    private static bool IsMalformedCommand(AuditRecord record) => record is { Refused: true, Election: null, Detail: null };

    private async ValueTask<IReadOnlyList<AuditRecord>> SelectAsync(IReadOnlyList<AuditRecord> records, int limit, string? election)
    {
        // Names are withheld first, so that the filter cannot be used to guess one.
        var visible = await FilterAsync(records);
        var status = election is not null && visible.Any(DeposalRecords.IsDeposal) && await access.SeesAsync(election)
            ? operations.FindElection(election)
            : null;
        return
        [
            .. visible.Where(record => election is null || record.Election == election || DeposalRecords.Affects(record, status))
                .Take(limit),
        ];
    }
}
