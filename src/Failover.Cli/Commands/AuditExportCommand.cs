using System.Text.Json;

namespace Failover.Cli.Commands;

internal sealed class AuditExportCommand : CliCommand
{
    private readonly Option<long?> _after = Parsers.Number(
        "--after", "Start after this record number. Default: export all retained records.", 0);
    private readonly Option<string?> _election = Parsers.NameOption(
        "--election", "Export only this election's records. The file then has gaps and cannot be verified.", "name");
    private readonly Option<string?> _file = Parsers.Text(
        "--file", "The file to write, which must not exist. Default: standard output.", 4_096, "file");
    private readonly GroupKeyOption _key;

    public AuditExportCommand()
        : base(
            "export",
            "Exports audit records as JSON Lines. The cluster retains the latest 1,000; use --after to continue an earlier export.",
            new Example("audit export --file audit.jsonl", "Exports all retained records."),
            new Example("audit export --after 1200 >> audit.jsonl", "Appends the records after number 1200."))
    {
        Options.Add(_after);
        Options.Add(_election);
        _key = new GroupKeyOption(this);
        Options.Add(_file);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        if (call.Get(_file) is not { } file)
        {
            await WriteAsync(call, call.Host.Out, cancellationToken);
            return;
        }

        if (File.Exists(file))
        {
            throw CliException.Usage($"{file} already exists. An export never overwrites a file.");
        }

        var count = await WriteFileAsync(call, file, cancellationToken);
        call.Printer.Note(Piece.Good("Done: "), $"{CountText.Of(count, "record")} in {file}.");
    }

    /// <summary>Writes to a temporary file first, so that a partial export cannot be mistaken for the whole trail.</summary>
    private async Task<long> WriteFileAsync(Call call, string file, CancellationToken cancellationToken)
    {
        var part = $"{file}.part";
        try
        {
            long count;
            await using (var writer = new StreamWriter(new FileStream(part, FileMode.Create)))
            {
                count = await WriteAsync(call, writer, cancellationToken);
            }

            File.Move(part, file);
            return count;
        }
        finally
        {
            File.Delete(part);
        }
    }

    private async Task<long> WriteAsync(Call call, TextWriter writer, CancellationToken cancellationToken)
    {
        var election = _key.Apply(call, call.Get(_election));
        var scope = election is null ? StatusScope.NoElections : new StatusScope(new ElectionSelector { Names = [election] });
        var status = await call.GetStatusAsync(scope, cancellationToken);
        StatusView.Warn(call.Printer, status, isOutputData: true);
        AuditView.ExplainSet(call.Printer, election, status);
        var count = 0L;
        await foreach (var record in AuditReader.ReadAllAsync(call, call.Get(_after) ?? 0, election, cancellationToken))
        {
            if (count == 0
                && call.Get(_after) is { } after
                && election is null
                && record.Number != after + 1
                && await call.SeesAllAsync(cancellationToken))
            {
                throw new CliException(
                    ExitCode.Failed,
                    $"Records {Words.Number(after + 1)} to {Words.Number(record.Number - 1)} are missing: " +
                    "the cluster retains only the latest records. Nothing was written.")
                {
                    Next =
                    [
                        "Look for them in the members' audit sinks. To export the remaining records to another file:",
                        call.Repeat(("--after", Words.Number(record.Number - 1))),
                        "Operators' decisions among them are retained: failover audit list --decisions",
                    ],
                };
            }

            await writer.WriteLineAsync(JsonSerializer.Serialize(record, FailoverJson.Default.AuditRecord).AsMemory(), cancellationToken);
            count++;
        }

        await writer.FlushAsync(cancellationToken);
        return count;
    }
}
