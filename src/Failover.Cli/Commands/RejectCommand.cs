namespace Failover.Cli.Commands;

internal sealed class RejectCommand() : DecisionCommand(
    "reject",
    "Rejects a promotion request. Its candidate is not proposed again during this vacancy, unless it restarts.",
    ReasonRule.Required,
    new Example("reject dispatcher --reason 'n2 is about to be replaced'", "Shows the evidence, and asks for confirmation."),
    new Example("reject dispatcher --request 7 --revision 2 --reason 'wait for n1' --yes", "Rejects that revision only."))
{
    // The next request usually opens within milliseconds.
    private static readonly TimeSpan NextRequestTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    protected override BulkWording WordingOf(Call call) => BulkWording.ForRequests(
        count => $"A rejected candidate is not proposed again unless it restarts. Reject {count}, each at the revision shown?",
        "rejected",
        RequestView.DescribeNone(Selector.MemberOf(call)));

    protected override BulkStep? StepOf(Call call, ElectionStatus election) => BulkStep.Of(BulkForms.Reject, new BulkBody(), election);

    protected override void Warn(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        var withoutOther = elections.Where(election => !ApprovalChoice.HasOtherCandidate(election));
        foreach (var alike in withoutOther.GroupBy(election => ApprovalOverride.IsNeeded(election.Policy)))
        {
            var names = Words.List([.. alike.Select(election => ElectionNames.Display(election.Name))], max: 3);
            var end = alike.Key
                ? "a candidate starts or restarts, because one operator cannot promote under its policy"
                : "a candidate starts or restarts, or you promote a member";
            call.Printer.Note(Piece.Bad($"There is no other candidate. {names} will have no leader until {end}."));
        }
    }

    protected override Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed) =>
        Plan.ForElection(
            election,
            "reject",
            new RejectBody { Request = request, Revision = revision },
            $"Reject request {Words.Number(request)}, revision {Words.Number(revision)}" +
            (proposed is null
                ? "?"
                : $": {proposed} is not proposed again during this vacancy of {ElectionNames.Display(election)}, unless it restarts?"));

    protected override async Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        var started = call.Clock.GetTimestamp();
        var now = await call.GetElectionAsync(plan.Subject, cancellationToken);
        while (now.Leader is null
            && (now.Request is null || now.Request.Number == ((RejectBody)plan.Body).Request)
            && call.Clock.GetElapsedTime(started) < NextRequestTimeout)
        {
            await Task.Delay(PollInterval, call.Clock, cancellationToken);
            now = await call.GetElectionAsync(plan.Subject, cancellationToken);
        }

        if (now.Leader is null)
        {
            VacancyView.Print(call.Printer, now, call.Clock);
        }
        else
        {
            call.Printer.Line(Piece.Election(now.Name), ": ", ElectionView.Headline(now));
        }
    }
}
