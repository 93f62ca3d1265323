using Failover.Audit;

namespace Failover.Cli.Output;

/// <summary>Prints audit records.</summary>
internal static class AuditView
{
    public static void List(Printer printer, IReadOnlyList<AuditRecord> records)
    {
        if (records.Count == 0)
        {
            printer.Line("No records.");
            return;
        }

        if (printer.IsTerminal)
        {
            foreach (var record in records)
            {
                Entry(printer, record);
            }

            return;
        }

        var grid = new Grid("NUMBER", "TIME", "WHAT", "ELECTION", "TERM", "MEMBER", "BY", "WHY");
        foreach (var record in records)
        {
            grid.Add(
                Words.Number(record.Number),
                Words.Time(record.At),
                What(record),
                ElectionNames.Display(record.Election ?? "-"),
                record.Term == 0 ? "-" : Words.Number(record.Term),
                Member(record),
                By(record),
                Why(record));
        }

        printer.Grid(grid);
    }

    /// <summary>Explains why the records of its elections are missing if a name is that of a partition set or a group.</summary>
    public static void ExplainSet(Printer printer, string? name, ClusterStatus status)
    {
        if (name is null || status.Elections.Any(election => election.Name == name))
        {
            return;
        }

        if (status.Elections.FirstOrDefault(election => IsNamed(election.Partition?.Set)) is { } partition)
        {
            printer.Note(
                $"{name} is a partition set, and records belong to single partitions. Name one, for example with ",
                Piece.Command($"--election {partition.Name}"));
        }
        else if (status.Elections.FirstOrDefault(election => IsNamed(election.Group)) is { } keyed)
        {
            printer.Note(
                $"{name} is an election group, and records belong to single keys. Name one with ",
                Piece.Command($"--election {keyed.Group} {printer.KeyOption} KEY"));
        }

        bool IsNamed(string? set) => string.Equals(set, name, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Prints one streamed record on a single line or, on a terminal, with its details on a second line.</summary>
    public static void Follow(Printer printer, AuditRecord record)
    {
        if (printer.IsTerminal)
        {
            Entry(printer, record);
            return;
        }

        printer.Line(
        [
            .. Heading(record),
            By(record) is "-" ? "" : $", by {By(record)}",
            Why(record) is "" ? "" : Piece.Quiet($" ({Why(record)})"),
        ]);
    }

    private static void Entry(Printer printer, AuditRecord record)
    {
        printer.Line(Heading(record));
        var about = string.Join("; ", new[] { By(record) is "-" ? "" : $"by {By(record)}", Why(record) }.Where(text => text.Length > 0));
        if (about.Length > 0)
        {
            printer.Line("  ", about);
        }
    }

    private static Piece[] Heading(AuditRecord record) =>
    [
        Piece.Quiet($"{Words.Time(record.At)} #{Words.Number(record.Number)} "),
        What(record),
        record.Election is null ? "" : $" {ElectionNames.Display(record.Election)}",
        record.Term == 0 ? "" : $", term {Words.Number(record.Term)}",
        Member(record) is "-" ? "" : $": {Member(record)}",
    ];

    private static Piece What(AuditRecord record) =>
        new(DisplayText.Action(record), DisplayText.IsRejection(record) ? Tone.Warning : Tone.Strong);

    private static string Member(AuditRecord record) => (record.From, record.Member) switch
    {
        // The record of an approval has the request's proposal, although the operator may have approved another member.
        (_, var proposed) when record.Verb == AuditVerbs.RequestApproved => proposed is null ? "-" : $"{proposed} (proposed)",
        (null, null) => "-",
        (null, { } member) => member,
        ({ } from, null) => $"{from} ->",
        ({ } from, { } member) => $"{from} -> {member}",
    };

    private static string By(AuditRecord record) => (record.Actor, record.Address) switch
    {
        (null, _) => "-",
        ({ } actor, null) => actor,
        ({ } actor, { } address) => $"{actor} at {address}",
    };

    private static string Why(AuditRecord record)
    {
        List<string> parts = DisplayText.Explanation(record) is { Length: > 0 } explanation ? [explanation] : [];
        if (record.Request != 0)
        {
            parts.Add($"request {Words.Number(record.Request)}, revision {Words.Number(record.Revision)}");
        }

        // A record does not include the time to detect a failure.
        if (record.VacantMs is { } vacant and > 0)
        {
            parts.Add($"vacant for {Words.Milliseconds(vacant)}{(VacancyTime.IsDetected(record.Cause) ? " after detection" : "")}");
        }

        return string.Join("; ", parts);
    }
}
