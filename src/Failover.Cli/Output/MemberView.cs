namespace Failover.Cli.Output;

/// <summary>Prints a table of members.</summary>
internal static class MemberView
{
    /// <summary>Prints up to <c>maxRows</c> members. If not all fit, it keeps the voters and the members with a problem.</summary>
    public static void Print(
        Printer printer, ClusterStatus status, StatusSummary summary, int maxRows = int.MaxValue, params string[] optionalColumns)
    {
        var members = status.Members.Where(member => !GeneratedName.IsGoneForGood(member)).ToList();
        var shown = members.Count <= maxRows
            ? members
            : [.. members.OrderBy(member => (member.IsJoined, HasLeft(member), member is { Unfit: null, Drained: null })).Take(maxRows)];

        var candidates = summary.Candidates.ToHashSet();
        var grid = new Grid("MEMBER", "SESSION", "CLUSTER ADDRESS", "ADDRESS", "LABELS", "LEADS", "NOTE") { Optional = optionalColumns };
        foreach (var member in shown)
        {
            var leads = Leads(member, summary.Leaderships.GetValueOrDefault(member.Name));
            grid.Add(
                Piece.Strong(member.Name),
                SessionOf(member),
                member.ClusterAddress.Length > 0 ? member.ClusterAddress : "-",
                member.Address ?? "-",
                Words.Labels(member.Labels),
                member is { Outage: not null, Leads.Count: > 0 } ? Piece.Quiet($"last {leads}") : leads,
                Note(member, IsDown(member, status), candidates.Contains(member.Name)));
        }

        printer.Grid(grid);
        if (shown.Count < members.Count)
        {
            printer.Line(Piece.Quiet($"… and {CountText.Of(members.Count - shown.Count, "more member")}. Use --all."));
        }
    }

    /// <summary>Without a majority no session can end, so only the responding member's probes show which voters are down.</summary>
    private static bool IsDown(MemberStatus member, ClusterStatus status) =>
        member is { IsJoined: false, Session: null, Outage: null } || status.UnreachableVoters.Contains(member.Name);

    /// <summary>A non-voting member that has stopped is listed only because its drain applies if it returns.</summary>
    private static bool HasLeft(MemberStatus member) => member is { IsJoined: true, Session: null };

    private static string Leads(MemberStatus member, int count) => member.Leads.Count switch
    {
        0 => "-",
        <= 3 => string.Join(", ", member.Leads.Select(ElectionNames.Display)),
        _ => CountText.Of(count, "election"),
    };

    private static Piece Note(MemberStatus member, bool isDown, bool isCandidate)
    {
        List<string> notes = [];
        if (HasLeft(member))
        {
            notes.Add("non-voting, stopped");
        }
        else if (member.IsJoined)
        {
            notes.Add(member.CanGetVote ? "non-voting, can become a voter" : "non-voting");
        }
        else if (isDown)
        {
            notes.Add("down");
        }

        if (member.IsCoordinator && !isDown)
        {
            notes.Add("coordinator");
        }

        // An election exists only once it has a candidate, so replicas that all have Candidate: false cause no vacancy.
        if (!isCandidate && !isDown && member.Session is not null)
        {
            notes.Add("not a candidate");
        }

        if (member.Drained is { } by)
        {
            notes.Add($"drained by {by.Actor}{(by.Reason is null ? "" : $": {by.Reason}")}");
        }

        if (member.Unfit is { } unfit)
        {
            notes.Add($"unhealthy: {unfit}");
        }

        var toneIfUp = HasLeft(member) || member is { Drained: null, Unfit: null } ? Tone.Plain : Tone.Warning;
        var tone = isDown ? Tone.Bad : toneIfUp;
        return new Piece(string.Join("; ", notes), tone);
    }

    private static Piece SessionOf(MemberStatus member)
    {
        if (member.Session is not { } session)
        {
            return HasLeft(member) ? Piece.Quiet("none") : Piece.Bad("none");
        }

        return member.Outage is null ? Piece.Good(session.ToString()) : Piece.Quiet($"last {session}");
    }
}
