namespace Failover.Cli.Commands;

/// <summary>Predicts the effect of removing a leader before a command, and reports the actual result afterwards.</summary>
internal static class ImpactReport
{
    private const int MaxElections = 10;

    /// <summary>The new leaders of more elections are not looked up, because that would download their whole groups.</summary>
    private const int MaxLookedUp = 1_000;

    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Describes whether the elections will get a successor, and how to avoid the vacancies that would await approval.</summary>
    /// <param name="printer">The output.</param>
    /// <param name="released">The elections that lose their leader.</param>
    /// <param name="isDrain">Whether the command is a drain, for which a policy may need no approval.</param>
    /// <param name="handOver">The command line that avoids the vacancies that await approval.</param>
    public static void Predict(Printer printer, IReadOnlyList<ElectionStatus> released, bool isDrain, string? handOver)
    {
        PrintProspects(printer, released, isDrain);

        // A handover by one operator is rejected if the policy requires several approvals.
        var awaiting = released.Where(election => ProspectOf(election, isDrain).Fix == "hand-over").ToArray();
        if (awaiting is [{ Policy.Approvals: 1 } only])
        {
            printer.Note("  To hand over first: ", Piece.Command($"failover hand-over {printer.ArgumentsOf(only.Name)}"));
        }
        else if (handOver is not null && awaiting.Any(election => isDrain || election.Policy.Approvals == 1))
        {
            printer.Note("  To hand over first: ", Piece.Command(handOver));
        }
    }

    /// <summary>Describes whether the elections will get a successor, in one line for all with the same prospect.</summary>
    public static void PrintProspects(Printer printer, IReadOnlyList<ElectionStatus> released, bool isDrain)
    {
        var groups = released.GroupBy(election => (Leader: election.Leader!.Member, Prospect: ProspectOf(election, isDrain))).ToArray();
        foreach (var group in groups.Take(MaxElections))
        {
            var ((leader, prospect), first, isOne) = (group.Key, group.First().Name, group.Count() == 1);
            var shown = ElectionNames.Display(first);
            var subject = isOne ? shown : $"{CountText.Of(group.Count(), "election")} ({shown}, …)";
            var effect = isOne ? prospect.Effect : ToPlural(prospect.Effect);
            printer.Note(new Piece($"{leader} leads {subject}{effect}.", prospect.Tone));
            if (prospect.Fix is "resume" or "explain")
            {
                // Without the state, the command would also restart the stopped elections that this member led last.
                var led = $"--member {ShellWords.Quote(leader)} --state led";
                var selection = isOne || prospect.Fix == "explain" ? printer.ArgumentsOf(first) : led;
                var purpose = prospect.Fix == "resume" ? "  To resume first: " : "  To see why: ";
                printer.Note(purpose, Piece.Command($"failover {prospect.Fix} {selection}"));
            }
        }

        if (groups.Length > MaxElections)
        {
            printer.Note($"… and {Words.Number(groups.Skip(MaxElections).Sum(group => group.Count()))} more.");
        }
    }

    /// <summary>Waits briefly for the elections to settle, and prints the result.</summary>
    public static async Task ReportAsync(
        Call call, IReadOnlyList<ElectionStatus> released, SelectionWords selection, CancellationToken cancellationToken)
    {
        try
        {
            var started = call.Clock.GetTimestamp();
            var terms = released.ToDictionary(election => election.Name, election => election.Term);
            while (released.Count > 0)
            {
                var status = released is [_] ? null : await ReadUnmovedAsync(call, released, cancellationToken);
                ElectionStatus[] now = status is null
                    ? [await call.GetElectionAsync(released[0].Name, cancellationToken)]
                    : [.. status.Elections.Where(election => terms.ContainsKey(election.Name))];
                if (now.All(election => IsSettled(terms[election.Name], election)) || call.Clock.GetElapsedTime(started) >= SettleTimeout)
                {
                    if (now.Length < released.Count && released.Count <= MaxLookedUp)
                    {
                        status = await call.GetStatusAsync(ScopeOf(released), cancellationToken);
                        now = [.. status.Elections.Where(election => terms.ContainsKey(election.Name))];
                    }

                    Print(call.Printer, status, now, terms, selection);
                    return;
                }

                await Task.Delay(PollInterval, call.Clock, cancellationToken);
            }
        }
        catch (CliException error)
        {
            // The command succeeded; only the follow-up query failed.
            call.Printer.Line(Piece.Warning($"Could not look up the current leaders: {error.Message}"));
        }
    }

    /// <summary>Reads at least the elections that their former leaders still lead, or have left vacant.</summary>
    private static async Task<ClusterStatus> ReadUnmovedAsync(
        Call call, IReadOnlyList<ElectionStatus> released, CancellationToken cancellationToken)
    {
        List<ClusterStatus> parts = [];
        foreach (var leader in released.Select(election => election.Leader!.Member).Distinct())
        {
            parts.Add(await call.GetStatusAsync(new StatusScope(new ElectionSelector { Member = leader }), cancellationToken));
        }

        return parts[^1] with { Elections = [.. parts.SelectMany(part => part.Elections).DistinctBy(election => election.Name)] };
    }

    private static StatusScope ScopeOf(IReadOnlyList<ElectionStatus> released)
    {
        var names = released.Select(one => released.Count <= MaxElections ? one.Name : one.Partition?.Set ?? one.Group ?? one.Name);
        return new StatusScope(new ElectionSelector { Names = [.. names.Distinct()] });
    }

    /// <summary>Returns the effect on an election, as the rest of a sentence about it, and the command that helps, if any.</summary>
    private static (string Effect, Tone Tone, string? Fix) ProspectOf(ElectionStatus election, bool isDrain) => election switch
    {
        { Pause: not null } when isDrain => (", which is paused. It keeps its leader until it is resumed", Tone.Warning, "resume"),
        { Pause: not null } => (", which is paused. It will have no leader until it is resumed", Tone.Bad, null),
        _ when isDrain && !HasStandby(election) => (". It keeps its leader until another candidate is eligible", Tone.Warning, "explain"),
        _ when !HasStandby(election) => (". It will have no leader until another candidate is eligible", Tone.Bad, "explain"),
        { Policy.Name: PromotionPolicy.AutomaticName } => ("; a successor is promoted once the work has stopped", Tone.Plain, null),
        {
            Policy: { AutomaticHandover: true }
                and ({ Name: PromotionPolicy.OperatorApprovedName } or { Name: PromotionPolicy.WithinLimitsName, WithinLabel: null }),
        } when isDrain => ("; its policy hands over without approval", Tone.Plain, null),
        { Policy: { Name: PromotionPolicy.OperatorApprovedName, Approvals: > 1 and var approvals } } =>
            ($". It will have no leader until {Words.Number(approvals)} operators approve", Tone.Bad, "hand-over"),
        { Policy.Name: PromotionPolicy.OperatorApprovedName } =>
            (". It will have no leader until you approve a successor", Tone.Bad, "hand-over"),
        _ => ($". It will have no leader until you approve a successor, if the policy {election.Policy.Name} requires approval",
            Tone.Warning,
            "hand-over"),
    };

    private static bool HasStandby(ElectionStatus election) =>
        election.Candidates.Any(candidate => candidate.Member != election.Leader!.Member && candidate.Excluded is null);

    private static string ToPlural(string effect) => effect
        .Replace(", which is ", ", which are ", StringComparison.Ordinal)
        .Replace(". It ", ". Each ", StringComparison.Ordinal)
        .Replace("; its ", "; their ", StringComparison.Ordinal);

    private static bool IsSettled(long term, ElectionStatus now) =>
        now.Leader is null ? now.Request is not null || now.Pause is not null : now.Term > term;

    private static void Print(
        Printer printer, ClusterStatus? status, ElectionStatus[] elections, Dictionary<string, long> terms, SelectionWords selection)
    {
        if (status is null || terms.Count <= MaxElections)
        {
            foreach (var election in elections)
            {
                Print(printer, terms[election.Name], election);
            }

            return;
        }

        var led = elections.Where(election => election.Leader is not null).ToLookup(election => election.Term > terms[election.Name]);
        if (terms.Count > MaxLookedUp && elections.Length < terms.Count)
        {
            printer.Line(Piece.Good($"Moved: {CountText.Of(terms.Count - elections.Length + led[true].Count(), "election")}."));
        }
        else if (led.Contains(true))
        {
            var leaders = led[true].CountBy(election => election.Leader!.Member).Select(leader => $"{leader.Key} {leader.Value}");
            printer.Line(Piece.Good($"New leaders: {Words.List([.. leaders], MaxElections)}."));
        }

        if (led.Contains(false))
        {
            var count = CountText.Of(led[false].Count(), "election");
            printer.Line(Piece.Warning($"Not released yet: {count}. To check again: "), Piece.Command(selection.StatusLine()));
        }

        VacancyView.Summarize(printer, status with { Elections = elections }, selection);
    }

    private static void Print(Printer printer, long term, ElectionStatus now)
    {
        var (name, shown) = (printer.ArgumentsOf(now.Name), ElectionNames.Display(now.Name));
        if (now.Leader is { } leader)
        {
            printer.Line(now.Term > term
                ? Piece.Good($"{leader.Member} leads {shown} in term {Words.Number(now.Term)}.")
                : Piece.Warning($"{leader.Member} has not released {shown} yet. To check again: failover elections {name}"));
        }
        else if (now.Pause is not null)
        {
            printer.Line(Piece.Warning($"{shown} has no leader, and is paused."));
            printer.Line("  To start it again: ", Piece.Command($"failover resume {name}"));
        }
        else if (now.Request is { Candidate: not null } request)
        {
            printer.Line(Piece.Bad($"{shown} has no leader: request {Words.Number(request.Number)} awaits approval."));
            printer.Line("  Review and decide: ", Piece.Command($"failover approve {name}"));
        }
        else
        {
            printer.Line(Piece.Bad($"{shown} has no leader."));
            printer.Line("  See why: ", Piece.Command($"failover explain {name}"));
        }
    }
}
