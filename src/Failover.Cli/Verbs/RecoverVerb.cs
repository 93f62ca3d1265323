using Failover.Hosting.Offline;

namespace Failover.Cli.Verbs;

internal sealed class RecoverVerb : ChangingVerb
{
    private readonly Argument<string> _directory = new("directory") { Description = "The data directory of the member that is to go on, on this machine." };

    public RecoverVerb()
        : base(
            "recover",
            "Lets a member go on alone when a majority is lost for good. Its process must be stopped, and does the rest at its next start.",
            ReasonRule.Required,
            asks: true,
            new Example("recover /var/lib/shop --reason 'both other sites burnt down'", "Says what would be lost, and asks."),
            new Example("recover /var/lib/shop --reason test --dry-run", "Only says it.")) =>
        Arguments.Add(_directory);

    public override bool AsksCluster(ParseResult parse) => false;

    protected override async Task ChangeAsync(Call call, CancellationToken cancellationToken)
    {
        var found = await DirectoryExamination.ReadAsync(call.Get(_directory), call.Clock, cancellationToken);
        Check(found);
        var others = string.Join(", ", found.Voters.Union(found.ProposedVoters ?? []).Where(voter => voter != found.Member));
        call.Printer.Remark($"{string.Join(", ", found.Voters)} vote. Then {found.Member} alone would, until others get a vote again.");
        call.Printer.Remark(
            $"It goes on from entry {Words.Number(found.LastIndex)}",
            found.LastRecordAt is { } at ? $", whose last audit record is of {Words.Time(at)}" : "",
            ". What only the others had is lost: perhaps the last promotions, approvals and audit records.");
        call.Printer.Remark(Piece.Warning(
            $"Make sure that the others ({others}) are off and stay off: if they run on somewhere, there are two clusters, with two leaders."));
        var message = $"{found.Member} goes on alone at its next start, if nobody answers at the addresses of {others}";
        if (!call.Get(DryRun))
        {
            await ConfirmAsync(call, $"Let {found.Member} go on alone?", cancellationToken);
            if (RecoveryOrder.Write(found, call.Get(Reason)!) is { } changed)
            {
                throw new CliException(ExitCode.Conflict, $"Nothing was done: {changed}.")
                {
                    Outcome = OperatorOutcome.Stale,
                    Next = ["Look at it again, then decide again:", $"failover doctor {ShellWords.Quote(found.Directory)}"],
                };
            }
        }

        Print(call, new OperatorResult("", OperatorOutcome.Done, message) { IsDryRun = call.Get(DryRun) });
        if (!call.Get(DryRun))
        {
            call.Printer.Remark($"Start it now. To take it back instead, delete the file {Path.Combine(found.Directory, "recover")}");
        }
    }

    private static void Check(DirectoryReport found)
    {
        var problem = found switch
        {
            { Condition: DirectoryCondition.InUse } => $"{found.Directory}: process {found.UsedBy} uses it. Stop that first.",
            { Condition: DirectoryCondition.Empty } => $"{found.Directory}: it holds nothing to go on with.",
            { Condition: DirectoryCondition.Usable, IsOnlyVoter: true } => $"{found.Member} alone votes already, and needs no others. Start it.",
            { Condition: DirectoryCondition.Usable } => null,
            { Condition: DirectoryCondition.Refused } => $"{found.Directory} could not be examined: {found.Problem}",

            // It names the file.
            { Condition: DirectoryCondition.Unfit } => found.Problem,
            _ => $"{found.Directory}: {found.Problem?.TrimEnd('.')}.",
        };
        if (problem is not null)
        {
            throw new CliException(ExitCode.Failed, problem)
            {
                Next = [$"What it holds: failover doctor {ShellWords.Quote(found.Directory)}"],
            };
        }
    }
}
