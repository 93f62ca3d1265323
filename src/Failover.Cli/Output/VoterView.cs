namespace Failover.Cli.Output;

/// <summary>Prints how many voters are up, and what puts their majority at risk.</summary>
internal static class VoterView
{
    private const int MaxLinks = 5;

    public static void Print(Printer printer, ClusterStatus status, VoterHealth voters)
    {
        var links = FindMissingLinks(status);
        var tone = ToneOf(voters, hasAllLinks: links.Count == 0);

        // Without all links, the number of voters does not determine how many may fail.
        var summary = links.Count == 0
            ? VoterText.Summary(voters)
            : $"{voters.Up} of {CountText.Of(voters.Total, "voter")} up, {CountText.Of(links.Count, "link")} missing";
        var others = status.Members.Count(member => member is { IsJoined: true, Session: not null });
        printer.Line("Members: ", new Piece(summary, tone), others == 0 ? "" : $"; {Words.Number(others)} non-voting");
        if (VoterText.Warning(voters) is { } warning)
        {
            printer.Line(new Piece(warning, tone));
        }

        if (links.Count > 0)
        {
            var listed = string.Join("; ", links.Take(MaxLinks)) + (links.Count > MaxLinks ? "; …" : "");
            printer.Line(Piece.Warning($"No link between {listed}. Stopping another voter now may stop every leader."));
            printer.Line("If a voter has a new address, wait until DNS caches expire. Otherwise open the cluster port in both directions.");
        }
    }

    private static Tone ToneOf(VoterHealth voters, bool hasAllLinks) => voters switch
    {
        { Down.Count: 0 } when hasAllLinks => Tone.Good,
        { Down.Count: > 0, FailureTolerance: 0 } => Tone.Bad,
        _ => Tone.Warning,
    };

    /// <summary>The status lists each link at both of its voters.</summary>
    private static List<string> FindMissingLinks(ClusterStatus status) =>
    [
        .. from voter in status.Members
           from other in voter.MissingLinks
           where string.CompareOrdinal(voter.Name, other) < 0
           select $"{voter.Name} and {other}",
    ];
}
