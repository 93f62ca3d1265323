using Failover.Audit;

namespace Failover.Cli.Commands;

internal sealed class AuditListCommand : CliCommand
{
    private const int DefaultLimit = 50;

    private readonly Option<string?> _election = Parsers.NameOption("--election", "Show only this election's records.", "name");
    private readonly Option<long?> _after = Parsers.Number(
        "--after", "Start after this record number, oldest first. Default: the latest records.", 0);
    private readonly Option<int?> _limit = Parsers.Count(
        "--limit", $"The maximum number of records. Default: {DefaultLimit}.", 1, AuditReader.MaxPageSize);
    private readonly Option<bool> _decisions = new("--decisions")
    {
        Description = "Only records that operators caused. The latest 1,000 are retained, however many automatic records follow them.",
    };
    private readonly Option<bool> _follow = new("--follow", "-f")
    {
        Description = "Stream new records until Ctrl+C, reconnecting to another member if this one fails.",
    };
    private readonly GroupKeyOption _key;

    public AuditListCommand()
        : base(
            "list",
            "Lists the latest audit records, or a page that starts after a given record.",
            new Example("audit list --election dispatcher", "The latest records of an election."),
            new Example("audit list --decisions", "The latest decisions of operators, even after thousands of automatic records."),
            new Example("audit list --after 1200 --limit 100", "One page, followed by the command for the next page."),
            new Example("audit list --follow --output json", "Every new record as a line of JSON."))
    {
        Options.Add(_election);
        _key = new GroupKeyOption(this);
        Options.Add(_after);
        Options.Add(_limit);
        Options.Add(_decisions);
        Options.Add(_follow);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var election = _key.Apply(call, call.Get(_election));
        var limit = call.Get(_limit) ?? DefaultLimit;
        var status = await call.GetStatusAndWarnAsync(ScopeOf(election), cancellationToken);
        AuditView.ExplainSet(call.Printer, election, status);
        var newest = call.Get(_after) is null ? status.AuditCount : 0;
        IReadOnlyList<AuditRecord> records;
        if (call.Get(_decisions))
        {
            records = await ReadDecisionsAsync(call, limit, election, cancellationToken);
        }
        else if (call.Get(_after) is { } after)
        {
            records = await AuditReader.ReadPageAsync(call, after, limit, election, cancellationToken);
        }
        else
        {
            records = await ReadLatestAsync(call, newest, limit, election, cancellationToken);
        }

        if (call.Get(_follow))
        {
            await FollowAsync(
                call,
                status,
                records,
                Math.Max(newest, records is [.., var last] ? last.Number : call.Get(_after) ?? 0),
                cancellationToken);
            return;
        }

        if (call.IsJson)
        {
            call.Printer.Json(records, FailoverJson.Default.IReadOnlyListAuditRecord);
            return;
        }

        AuditView.List(call.Printer, records);
        if (call.Get(_after) is not null && records.Count == limit)
        {
            call.Printer.Line();
            call.Printer.Line("Next page: ", Piece.Strong(call.Repeat(("--after", Words.Number(records[^1].Number)))));
        }

        if (!call.Get(_decisions) && election is null && status.AuditCount > AuditTrail.Length)
        {
            call.Printer.Note("Earlier decisions of operators: ", Piece.Command("failover audit list --decisions"));
        }
    }

    /// <summary>An election's history shows which deposals concern it.</summary>
    private static StatusScope ScopeOf(string? election) =>
        election is null ? StatusScope.NoElections : new StatusScope(new ElectionSelector { Names = [election] }).InFull();

    private async Task<IReadOnlyList<AuditRecord>> ReadDecisionsAsync(
        Call call, int limit, string? election, CancellationToken cancellationToken)
    {
        var decisions = await AuditReader.ReadDecisionsAsync(call, call.Get(_after) ?? 0, election, cancellationToken);
        return [.. call.Get(_after) is null ? decisions.TakeLast(limit) : decisions.Take(limit)];
    }

    private static async Task<IReadOnlyList<AuditRecord>> ReadLatestAsync(
        Call call,
        long newest,
        int limit,
        string? election,
        CancellationToken cancellationToken)
    {
        if (election is null)
        {
            var latest = await AuditReader.ReadPageAsync(call, Math.Max(0, newest - limit), limit, null, cancellationToken);
            if (latest.Count >= Math.Min(limit, newest))
            {
                return latest;
            }
        }

        // The records are filtered by election or permission, so the latest matches can be found only by reading all.
        List<AuditRecord> all = [];
        await foreach (var record in AuditReader.ReadAllAsync(call, 0, election, cancellationToken))
        {
            all.Add(record);
        }

        return all[Math.Max(0, all.Count - limit)..];
    }

    private async Task FollowAsync(
        Call call, ClusterStatus status, IReadOnlyList<AuditRecord> known, long after, CancellationToken cancellationToken)
    {
        foreach (var record in known)
        {
            Print(call, record);
        }

        call.Printer.TryFlush();
        var election = _key.Apply(call, call.Get(_election));
        var next = after + 1;
        bool? seesAll = null;
        var stream = new EventStream(call.Client, call.Printer, call.Clock) { Scope = ScopeOf(election) };
        await foreach (var streamEvent in stream.FollowAsync(after, cancellationToken))
        {
            status = streamEvent.Status ?? status;
            if (streamEvent.Audit is not { } record)
            {
                continue;
            }

            if (record.Number != next && !call.Get(_decisions) && (seesAll ??= await call.SeesAllAsync(cancellationToken)))
            {
                call.Printer.Note(
                    Piece.Warning(
                        $"records {Words.Number(next)} to {Words.Number(record.Number - 1)} are missing: " +
                        "the cluster retains only the latest records"));
            }

            next = record.Number + 1;
            if (AuditReader.Concerns(record, election, status)
                && (!call.Get(_decisions) || OperatorDecisions.IsDecision(record)))
            {
                Print(call, record);
            }

            if (!call.Printer.TryFlush())
            {
                return;
            }
        }
    }

    private static void Print(Call call, AuditRecord record)
    {
        if (call.IsJson)
        {
            call.Printer.JsonLine(record, FailoverJson.Default.AuditRecord);
            return;
        }

        AuditView.Follow(call.Printer, record);
    }
}
