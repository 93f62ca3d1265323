using Failover.Elections;
using Failover.Membership;
using Failover.Storage;

namespace Failover.Cli.Commands;

internal sealed class RecoverCommand : CliCommand
{
    private readonly Argument<string> _directory =
        new("directory") { Description = "The data directory of the surviving voter, on this machine." };
    private readonly Option<long?> _minimumTerm = Parsers.Number(
        "--minimum-term", "Continue from at least this term. Default: the Unix time in microseconds, or more.", min: 1);
    private readonly ChangeOptions _change;

    public RecoverCommand()
        : base(
            "recover",
            "Recovers from permanent quorum loss. It makes a stopped member the only voter at its next start.",
            new Example(
                "recover /var/lib/shop --reason 'both other sites burnt down'", "Shows what would be lost, and asks for confirmation."),
            new Example("recover /var/lib/shop --reason test --dry-run", "Only shows what would be lost."))
    {
        _change = new ChangeOptions(this, ReasonRule.Required, confirms: true);
        Arguments.Add(_directory);
        Options.Add(_minimumTerm);
        _change.AddForce("Recover even if the address of another voter accepts connections. Recorded in the audit trail.");
    }

    public override bool IsClient => false;

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        _change.Check(call);
        var (reason, isDryRun) = (call.Get(_change.Reason)!, call.Get(_change.DryRun));
        var request = new RecoveryRequest(reason) { MinimumTerm = call.Get(_minimumTerm) ?? 0, IsForced = _change.IsForced(call) };
        if (request.MinimumTerm > TermFloor.Max)
        {
            throw CliException.Usage($"--minimum-term: {request.MinimumTerm} is too high; the maximum is {TermFloor.Max}.");
        }

        var found = await DirectoryExamination.ReadAsync(call.Get(_directory), call.Clock, cancellationToken);
        Check(found, request);
        var others = string.Join(", ", found.Voters.Union(found.ProposedVoters ?? []).Where(voter => voter != found.Member));
        call.Printer.Note(
            $"The voters are {string.Join(", ", found.Voters)}. Afterwards {found.Member} is the only voter, until you add others.");
        call.Printer.Note(
            $"It continues from entry {Words.Number(found.LastIndex)}",
            found.LastRecordAt is { } at ? $", whose last audit record is from {Words.Time(at)}" : "",
            ". Changes that only the others have are lost: possibly the last promotions, approvals and audit records.");
        if (found.IsRemoved)
        {
            call.Printer.Note(Piece.Warning(
                $"{found.Member} was removed from the voter set, so every change since its removal is lost. " +
                "If the directory of a current voter has survived, recover that one instead."));
        }

        if (others.Length > 0)
        {
            call.Printer.Note(Piece.Warning(
                $"Make sure that the others ({others}) are off and stay off: " +
                "if they keep running, there are two clusters with two leaders."));
        }

        var conjunction = request.IsForced ? "even if" : "unless";
        var condition = others.Length == 0 ? "" : $", {conjunction} the address of {others} accepts connections";
        var message = $"{found.Member} becomes the only voter at its next start{condition}";
        if (!isDryRun)
        {
            await _change.ConfirmAsync(call, $"Make {found.Member} the only voter?", isForSeveral: false, cancellationToken);
            if (RecoveryOrder.Write(found, request) is { } changed)
            {
                throw new CliException(ExitCode.Conflict, $"Nothing was done: {changed}.")
                {
                    Outcome = OperatorOutcome.Stale,
                    Next = ["Examine it again before you retry:", $"failover doctor {ShellWords.Quote(found.Directory)}"],
                };
            }
        }

        ResultView.Print(call.Printer, new OperatorResult("", OperatorOutcome.Done, message) { IsDryRun = isDryRun });
        if (!isDryRun)
        {
            call.Printer.Note($"Start it now. To cancel instead, delete the file {Path.Combine(found.Directory, "recover")}");
        }
    }

    private static void Check(DirectoryReport found, RecoveryRequest request)
    {
        var problem = found switch
        {
            { Condition: DirectoryCondition.InUse } => $"{found.Directory} is in use by process {found.UsedBy}. Stop that process first.",
            { Condition: DirectoryCondition.Empty } => $"{found.Directory} contains no data to recover from.",
            { Condition: DirectoryCondition.Usable, IsOnlyVoter: true, IsAbandoned: false } when request.MinimumTerm == 0 =>
                $"{found.Member} is already the only voter, and needs no recovery. Start it.",
            { Condition: DirectoryCondition.Usable } => null,
            { Condition: DirectoryCondition.Refused } => $"{found.Directory} could not be examined: {found.Problem}",

            // The problem already includes the path.
            { Condition: DirectoryCondition.Unfit } => found.Problem,
            _ => $"{found.Directory}: {found.Problem?.TrimEnd('.')}.",
        };
        if (problem is not null)
        {
            throw new CliException(ExitCode.Failed, problem)
            {
                Next = [$"To inspect it: failover doctor {ShellWords.Quote(found.Directory)}"],
            };
        }
    }
}
