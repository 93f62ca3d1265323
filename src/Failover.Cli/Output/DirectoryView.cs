using Failover.Elections;
using Failover.Hosting.Offline;

namespace Failover.Cli.Output;

/// <summary>Shows data directories to people.</summary>
internal static class DirectoryView
{
    private const double Mebibyte = 1024 * 1024;

    /// <summary>Prints what was found, and what to do next.</summary>
    public static void Print(Printer printer, IReadOnlyList<DirectoryReport> found, TimeProvider clock)
    {
        foreach (var one in found)
        {
            Print(printer, one, clock);
            printer.Line();
        }

        Advise(printer, found);
    }

    private static void Print(Printer printer, DirectoryReport found, TimeProvider clock)
    {
        printer.Line(Piece.Strong(found.Directory), ": ", Verdict(found));
        if (found.Condition is DirectoryCondition.Unfit or DirectoryCondition.TooNew)
        {
            printer.Line("  ", found.Problem);
        }

        if (found.Member is not null)
        {
            PrintFacts(printer, found);
        }

        PrintMarks(printer, found);
        if (found.Elections is { Count: > 0 } elections)
        {
            printer.Line();
            PrintElections(printer, elections, clock);
        }
    }

    private static Piece Verdict(DirectoryReport found) => found.Condition switch
    {
        DirectoryCondition.Usable when found.IsAbandoned => Piece.Warning("it is intact, but its member no longer serves."),
        DirectoryCondition.Usable => Piece.Good("its member can start with it."),
        DirectoryCondition.InUse => Piece.Good($"process {found.UsedBy} uses it."),
        DirectoryCondition.Empty => "it holds nothing. A member that starts with it begins anew.",
        DirectoryCondition.Unfit => Piece.Bad("its member refuses to start with it."),
        DirectoryCondition.TooNew => Piece.Bad("a later release wrote it. Use the tool of that release."),
        DirectoryCondition.Refused => Piece.Warning($"it could not be examined: {found.Problem}"),
        _ => Piece.Bad($"{found.Problem}."),
    };

    private static void PrintFacts(Printer printer, DirectoryReport found)
    {
        printer.Line("  member     ", $"{found.Member} of cluster {found.Cluster}");
        printer.Line("  votes      ", string.Join(", ", found.Voters), found.List > 1 ? $" (list {Words.Number(found.List)})" : " (the list of the settings)");
        printer.Line(
            "  log        ",
            $"ends with entry {Words.Number(found.LastIndex)}",
            found.LastRaftTerm > 0 ? $" of Raft term {Words.Number(found.LastRaftTerm)}" : "",
            found.LastRecordAt is { } at ? $"; last audit record {Words.Time(at)}" : "");
        printer.Line("  Raft term  ", Words.Number(found.RaftTerm));
        if (found.TermFloor > 0)
        {
            printer.Line("  recovered  ", $"terms continue from {found.TermFloor}");
        }

        printer.Line("  format     ", found.Format == 1 ? "1, which every release reads" : $"{Words.Number(found.Format)}, since operators have changed who votes");
        printer.Line("  size       ", $"{(found.Bytes / Mebibyte).ToString("0.0", System.Globalization.CultureInfo.InvariantCulture)} MiB");
    }

    private static void PrintMarks(Printer printer, DirectoryReport found)
    {
        if (found.Recover is { } reason)
        {
            printer.Line(Piece.Warning(
                $"  At its next start this member goes on alone, as the file recover says: {reason}. To take that back, delete the file."));
        }

        if (found.IsAbandoned)
        {
            printer.Line(Piece.Warning(
                "  The cluster was recovered without this member. To rejoin, move this directory away and start the member with Join. " +
                "If the recovery was a mistake, see docs/operations/disaster-recovery.md#undo-a-recovery."));
        }

        if (found.IsRejoining)
        {
            printer.Line(Piece.Warning("  At its next start this member may come back without all that it promised, as the file rejoin says."));
        }

        if (found.ProposedVoters is { } proposed)
        {
            printer.Line(Piece.Warning(
                $"  The log has a change to the voters {string.Join(", ", proposed)} that is not known to be committed. "
                + "The member starts with the voters shown above."));
        }
        else if (found.IsChanging)
        {
            printer.Line(Piece.Warning("  A change of who votes is under way. It ends when a majority of these members runs."));
        }
    }

    private static void PrintElections(Printer printer, IReadOnlyList<ElectionStatus> elections, TimeProvider clock)
    {
        var grid = new Grid("ELECTION", "LAST LEADER", "TERM", "SINCE", "NOTE") { Spare = ["SINCE"] };
        foreach (var election in elections)
        {
            grid.Add(
                Piece.Strong(election.Name),
                election.Leader?.Member ?? (election.History is [.., var last] ? last.Leader.Member : "-"),
                Words.Number(election.Term),
                Words.Ago(election.Since, clock),
                election.WhyVacant is { } why ? Piece.Warning($"vacant: {why}") : ElectionView.Note(election));
        }

        printer.Grid(grid);
    }

    private static void Advise(Printer printer, IReadOnlyList<DirectoryReport> found)
    {
        foreach (var member in found.Where(one => one is { Condition: DirectoryCondition.Unfit, Voters.Count: > 1 }).Select(one => one.Member!))
        {
            printer.Line($"While more than half of the members run, {member} can come back with an empty directory, after this:");
            printer.Line("  ", Piece.Command($"failover members replace {member} {member} --reason TEXT"));
        }

        if (found.Any(one => one.Condition == DirectoryCondition.InUse))
        {
            printer.Line("What a running member knows: ", Piece.Command("failover status"));
            return;
        }

        var stopped = found.Where(one => one is { Condition: DirectoryCondition.Usable, Recover: null, IsOnlyVoter: false, IsAbandoned: false }).ToArray();
        if (stopped.Length == 0)
        {
            return;
        }

        if (stopped.Select(one => one.Cluster).Distinct().Count() > 1
            || stopped.Select(one => ClusterHistory.Of(one.Origin)?.Root).OfType<long>().Distinct().Count() > 1)
        {
            printer.Line("These are directories of different clusters, or of one that was begun anew: they cannot be compared.");
            return;
        }

        // As Raft compares logs: the later term has all that was committed before it.
        var furthest = stopped.MaxBy(one => (one.TermFloor, one.List, one.LastRaftTerm, one.LastIndex))!;
        if (stopped.Length > 1)
        {
            printer.Line($"None goes further than that of {furthest.Member}: {furthest.Directory}");
        }

        printer.Line("Start the members. Only if a majority of them is lost for good, let this one go on alone:");
        printer.Line("  ", Piece.Command($"failover recover {ShellWords.Quote(furthest.Directory)} --reason TEXT"));
    }
}
