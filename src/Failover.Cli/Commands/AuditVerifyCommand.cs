using System.Text.Json;
using Failover.Administration;
using Failover.Audit;

namespace Failover.Cli.Commands;

internal sealed class AuditVerifyCommand : CliCommand
{
    private const string Preserve = "Preserve this trail, and compare it with the exports and audit sinks of the other members.";
    private const string HeadUse = "--head is for an export or a rotated file, because the last hash changes whenever a trail grows.";

    private readonly Option<string?> _file = Parsers.Text(
        "--file", "Verify an exported file (JSON Lines) instead of the cluster.", 4_096, "file");
    private readonly Option<string?> _head = Parsers.Text(
        "--head", "The expected hash of the last record. Use it for an export or a rotated file, which no longer grows.", 64, "hash");

    public AuditVerifyCommand()
        : base(
            "verify",
            "Verifies the hash chain of the audit trail. Rewriting a record changes the last hash, " +
            "so store the last hash of an export or a rotated file elsewhere, and pass it with --head.",
            new Example("audit verify", "Verifies the records that the cluster retains."),
            new Example("audit verify --file audit.jsonl --head 9f86d081…", "Verifies an exported file against a stored hash."))
    {
        Options.Add(_file);
        Options.Add(_head);
    }

    public override bool NeedsCluster(ParseResult parse) => parse.GetValue(_file) is null;

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var head = call.Get(_head);
        var check = new ChainCheck(head);
        var report = call.Get(_file) is { } file
            ? await CheckFileAsync(file, check, cancellationToken)
            : await CheckClusterAsync(call, check, cancellationToken);
        if (report.Intact && head is not null && !string.Equals(head, report.Head, StringComparison.OrdinalIgnoreCase))
        {
            var mismatch = DescribeMismatch(report, check.FindExpectedHead());
            Print(call, report with { Intact = false, Problem = mismatch.Message });
            throw mismatch;
        }

        Print(call, report);
        if (!report.Intact)
        {
            throw new CliException(ExitCode.Failed, report.Problem ?? "The audit trail is broken.") { Next = [Preserve] };
        }
    }

    private static CliException DescribeMismatch(ChainReport report, EarlierHead? earlier)
    {
        if (earlier is null)
        {
            return new CliException(
                ExitCode.Failed,
                $"The hash of the last record, {Words.Number(report.Last)}, does not match --head. It is {report.Head ?? "none"}")
            {
                Next = [Preserve, HeadUse],
            };
        }

        // A new history is not chained to the stored hash, so it must not go unmentioned.
        string[] histories = [.. report.NewHistories.Select(history => $"A new history begins in line {Words.Number(history.Line)}.")];
        return new CliException(
            ExitCode.Failed,
            $"The hash chain is intact, but --head is the hash of the earlier record {Words.Number(earlier.Number)}, " +
            $"which is followed by {CountText.Of(earlier.Following, "record")}.")
        {
            Next = [.. histories, HeadUse],
        };
    }

    private static async Task<ChainReport> CheckClusterAsync(Call call, ChainCheck check, CancellationToken cancellationToken)
    {
        await foreach (var record in AuditReader.ReadAllAsync(call, 0, null, cancellationToken))
        {
            check.Add(record);
        }

        if (check.Broken is not null && !await call.SeesAllAsync(cancellationToken))
        {
            throw new CliException(
                ExitCode.Failed, "The audit trail cannot be verified, because you can view only the records of some elections.")
            {
                Next = ["Run the command as a user who can view all elections."],
            };
        }

        // Read the status last, so that it is at least as recent as the records.
        var status = await call.GetStatusAndWarnAsync(StatusScope.NoElections, cancellationToken);
        return check.Report(check.Last is { } last && last.Number == status.AuditCount && last.Hash != status.AuditHead
            ? $"The hash of the last record, {Words.Number(last.Number)}, does not match the member's state."
            : null);
    }

    private static async Task<ChainReport> CheckFileAsync(string file, ChainCheck check, CancellationToken cancellationToken)
    {
        // A member may be appending to the file. On Windows, the default sharing mode would fail either its write or this read.
        using var reader = new StreamReader(file, new FileStreamOptions { Share = FileShare.ReadWrite });
        var lines = new LineReader(reader, JsonLinesAuditSink.MaxLineLength);
        var number = 0L;
        while (await lines.ReadLineAsync(cancellationToken) is { } line)
        {
            number++;
            if (lines.IsPartial)
            {
                var limit = Words.Number(JsonLinesAuditSink.MaxLineLength);
                throw InvalidLine(file, number, $"this is not an audit record, because it is longer than {limit} characters.");
            }

            if (!string.IsNullOrWhiteSpace(line))
            {
                check.Add(Decode(line, file, number), number);
            }
        }

        return check.Report(check.Last is null ? $"{file} contains no records." : null);
    }

    private static AuditRecord Decode(string line, string file, long number)
    {
        try
        {
            return ContractJson.Read<AuditRecord>(line) ?? throw new JsonException();
        }
        catch (JsonException)
        {
            throw InvalidLine(file, number, "this is not an audit record.");
        }
    }

    private static CliException InvalidLine(string file, long number, string problem) =>
        new(ExitCode.Failed, $"{file}, line {Words.Number(number)}: {problem}")
        {
            Next = ["The file must contain one record per line, as written by 'failover audit export'."],
        };

    private static void Print(Call call, ChainReport report)
    {
        if (call.IsJson)
        {
            call.Printer.Json(report, CliJson.Default.ChainReport);
        }
        else if (report is { Records: 0, Intact: true })
        {
            call.Printer.Line("There are no records to verify.");
        }
        else if (report.Intact)
        {
            PrintIntact(call.Printer, report);
        }
    }

    private static void PrintIntact(Printer printer, ChainReport report)
    {
        var scope = report.NewHistories.Count == 0
            ? $", {Words.Number(report.First)} to {Words.Number(report.Last)},"
            : $" in {Words.Number(report.NewHistories.Count + 1)} histories, each";
        printer.Line(Piece.Good("Intact: "), $"{CountText.Of(report.Records, "record")}{scope} with an unbroken hash chain.");
        if (report.Repeated > 0)
        {
            printer.Line($"Identical repetitions of earlier records: {Words.Number(report.Repeated)}.");
        }

        foreach (var history in report.NewHistories)
        {
            var cause = history.First == 1 ? "reinitialized" : "recovered";
            printer.Line(
                Piece.Warning($"A new history begins in line {Words.Number(history.Line)}, with record {Words.Number(history.First)}"),
                $": the cluster was {cause}. The previous history ends with record {Words.Number(history.PreviousLast)}, " +
                $"whose hash is {history.PreviousHead}.");
        }

        printer.Line($"Last hash: {report.Head}");
    }
}
