namespace Failover.Cli.Commands;

/// <summary>Predicts the effect of removing a leader before a command, and reports the actual result afterwards.</summary>
internal static class ImpactReport
{
    private const int MaxElections = 10;

    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Describes whether each election will get a successor, and how to avoid a vacancy. A drain may need no approval.</summary>
    public static IReadOnlyList<Piece[]> Predict(IReadOnlyList<ElectionStatus> released, bool isDrain) =>
    [
        .. released.Take(MaxElections).SelectMany(election => Predict(election, isDrain)),
        .. released.Count > MaxElections ? [[$"… and {Words.Number(released.Count - MaxElections)} more."]] : Array.Empty<Piece[]>(),
    ];

    /// <summary>Waits briefly for each election to settle, and prints the result.</summary>
    public static async Task ReportAsync(Call call, IReadOnlyList<ElectionStatus> released, CancellationToken cancellationToken)
    {
        var started = call.Clock.GetTimestamp();
        foreach (var before in released.Take(MaxElections))
        {
            try
            {
                var now = await call.GetElectionAsync(before.Name, cancellationToken);
                while (!IsSettled(before, now) && call.Clock.GetElapsedTime(started) < SettleTimeout)
                {
                    await Task.Delay(PollInterval, call.Clock, cancellationToken);
                    now = await call.GetElectionAsync(before.Name, cancellationToken);
                }

                Print(call.Printer, before, now);
            }
            catch (CliException error)
            {
                // The command succeeded; only the follow-up query failed.
                call.Printer.Line(Piece.Warning($"Could not look up the current leader of {before.Name}: {error.Message}"));
                return;
            }
        }
    }

    private static IEnumerable<Piece[]> Predict(ElectionStatus election, bool isDrain)
    {
        var (name, leader) = (election.Name, election.Leader!.Member);
        var handOver = new Piece[] { "  To hand over first: ", Piece.Command($"failover hand-over {ShellWords.Quote(name)}") };
        if (election.Pause is not null)
        {
            return
            [
                [Piece.Bad($"{leader} leads {name}, which is paused. It will have no leader until it is resumed.")],
                ["  To resume it first: ", Piece.Command($"failover resume {ShellWords.Quote(name)}")],
            ];
        }

        if (election.Candidates.All(candidate => candidate.Member == leader || candidate.Excluded is not null))
        {
            return
            [
                [Piece.Bad($"{leader} leads {name}. It will have no leader until another candidate is eligible.")],
                ["  To see why: ", Piece.Command($"failover explain {ShellWords.Quote(name)}")],
            ];
        }

        return election.Policy switch
        {
            { Name: PromotionPolicy.AutomaticName } => [[$"{leader} leads {name}; a successor is promoted immediately."]],
            { AutomaticHandover: true }
                and ({ Name: PromotionPolicy.OperatorApprovedName } or { Name: PromotionPolicy.WithinLimitsName, WithinLabel: null })
                when isDrain => [[$"{leader} leads {name}; its policy hands over without approval."]],
            { Name: PromotionPolicy.OperatorApprovedName, Approvals: > 1 and var approvals } =>
                [
                    [
                        Piece.Bad(
                            $"{leader} leads {name}. Its policy requires approval, so " +
                            $"it will have no leader until {Words.Number(approvals)} operators approve."),
                    ],
                ],
            { Name: PromotionPolicy.OperatorApprovedName } =>
                [[Piece.Bad($"{leader} leads {name}. It will have no leader until you approve a successor.")], handOver],
            var policy =>
            [
                [
                    Piece.Warning(
                        $"{leader} leads {name}. Its policy, {policy.Name}, may require approval. " +
                        "If so, it will have no leader until you approve a successor."),
                ],
                handOver,
            ],
        };
    }

    private static bool IsSettled(ElectionStatus before, ElectionStatus now) =>
        now.Leader is null ? now.Request is not null : now.Term > before.Term;

    private static void Print(Printer printer, ElectionStatus before, ElectionStatus now)
    {
        var name = ShellWords.Quote(now.Name);
        if (now.Leader is { } leader)
        {
            printer.Line(now.Term > before.Term
                ? Piece.Good($"{leader.Member} leads {now.Name} in term {Words.Number(now.Term)}.")
                : Piece.Warning($"{leader.Member} has not released {now.Name} yet. To check again: failover elections {name}"));
        }
        else if (now.Request is { } request)
        {
            printer.Line(Piece.Bad($"{now.Name} has no leader: request {Words.Number(request.Number)} awaits approval."));
            printer.Line("  Review and decide: ", Piece.Command($"failover approve {name}"));
        }
        else
        {
            printer.Line(Piece.Bad($"{now.Name} has no leader."));
            printer.Line("  See why: ", Piece.Command($"failover explain {name}"));
        }
    }
}
