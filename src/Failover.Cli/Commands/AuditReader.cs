using System.Runtime.CompilerServices;
using Failover.Audit;

namespace Failover.Cli.Commands;

/// <summary>Reads the audit trail, page by page.</summary>
internal static class AuditReader
{
    /// <summary>The server's maximum page size.</summary>
    public const int MaxPageSize = 1_000;

    public static Task<IReadOnlyList<AuditRecord>> ReadPageAsync(
        Call call,
        long after,
        int limit,
        string? election,
        CancellationToken cancellationToken) => ReadAsync(call, "audit", after, limit, election, cancellationToken);

    /// <summary>The retained records that operators caused, oldest first. They all fit on one page.</summary>
    public static Task<IReadOnlyList<AuditRecord>> ReadDecisionsAsync(
        Call call, long after, string? election, CancellationToken cancellationToken) =>
        ReadAsync(call, "audit/decisions", after, MaxPageSize, election, cancellationToken);

    /// <summary>Whether a streamed record belongs in the view of an election; every record does if the election is null.</summary>
    public static bool Concerns(AuditRecord record, string? election, ClusterStatus status) =>
        election is null
        || record.Election == election
        || (DeposalRecords.IsDeposal(record)
            && DeposalRecords.Affects(record, status.Elections.FirstOrDefault(known => known.Name == election)));

    /// <summary>All records after that number, oldest first.</summary>
    public static async IAsyncEnumerable<AuditRecord> ReadAllAsync(
        Call call, long after, string? election, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (true)
        {
            var page = await ReadPageAsync(call, after, MaxPageSize, election, cancellationToken);
            foreach (var record in page)
            {
                yield return record;
            }

            if (page.Count < MaxPageSize || page[^1].Number <= after)
            {
                yield break;
            }

            after = page[^1].Number;
        }
    }

    private static Task<IReadOnlyList<AuditRecord>> ReadAsync(
        Call call, string route, long after, int limit, string? election, CancellationToken cancellationToken) =>
        call.Client.GetAsync<IReadOnlyList<AuditRecord>>(
            $"{route}?after={Words.Number(after)}&limit={Words.Number(limit)}" +
            (election is null ? "" : $"&election={Uri.EscapeDataString(election)}"),
            cancellationToken);
}
