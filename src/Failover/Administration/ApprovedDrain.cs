using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Hands over the leaderships that a drain would leave waiting for approval, and then drains the member.</summary>
internal sealed class ApprovedDrain(
    FailoverOperations operations, ClusterFeed feed, ApprovedHandovers handovers, OperatorCommand.DrainMember command, TimeProvider time)
{
    /// <summary>A plain drain releases everything at once. This limit keeps each vacancy short.</summary>
    private const int MaxAtOnce = 128;

    private string Member => command.Member;

    public async Task<DrainResult> RunAsync(CancellationToken cancellationToken)
    {
        // An invalid command is rejected, and a retry returns its stored result. Neither may move a leadership.
        if (command.FindProblem() is not null || (!command.DryRun && feed.State.Results.ContainsKey(command.By.Key)))
        {
            return await ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
        }

        if (ApprovedHandovers.WhyNotApprover(command.By) is { } problem)
        {
            return new DrainResult(command.By.Key, OperatorOutcome.Invalid, problem) { Field = "approve" };
        }

        var trial = command with { DryRun = true, By = command.By with { Key = BulkExecution.DeriveKey(command.By.Key, "trial") } };
        var expected = await ExecuteAsync(trial, cancellationToken).ConfigureAwait(false) with
        {
            Key = command.By.Key,
            IsDryRun = command.DryRun,
        };
        if (expected.Outcome != OperatorOutcome.Done)
        {
            return expected;
        }

        var state = feed.State;
        var moves = await PlanAsync(state, cancellationToken).ConfigureAwait(false);
        var report = await handovers.RunAsync(
            command.VerbName,
            new BalanceReport { Moves = moves, LeftOut = [], IsDryRun = command.DryRun },
            [.. moves.Select(move => state.Elections[move.Election])],
            command.By,
            MaxAtOnce,
            cancellationToken).ConfigureAwait(false);
        return await FinishAsync(expected, report, cancellationToken).ConfigureAwait(false) with { Handovers = report };
    }

    /// <summary>A paused election keeps its leader, as in a plain drain.</summary>
    private Task<BalanceMove[]> PlanAsync(ClusterState state, CancellationToken cancellationToken)
    {
        var waiting = OperatorRules.LeftVacantBy(state, Member).Where(name => state.Elections[name] is { Pause: null, HandOver: null });
        return new MovePlanner(names => BulkExecution.ExplainAllAsync(operations, names, cancellationToken), Member, time)
            .PlanAsync(state, waiting.ToHashSet(), mayBalance: _ => false, int.MaxValue, cancellationToken);
    }

    private async Task<DrainResult> FinishAsync(DrainResult expected, BalanceReport report, CancellationToken cancellationToken)
    {
        var count = CountText.Of(report.Moves.Count + report.Remaining, "handover");
        if (report.IsAwaitingApproval)
        {
            return Describe($"approved {count} from {Member}: {report.ApprovedBy.Count} of {report.ApprovalsNeeded} approvals; " +
                $"{Member} is not drained and keeps leading until the last operator approves");
        }

        if (command.DryRun)
        {
            return report.Moves.Count == 0 ? expected : Describe($"{Member} is drained after {count}");
        }

        if (report.Moves.FirstOrDefault(move => move.Outcome != OperatorOutcome.Done) is { } failed)
        {
            var done = report.Moves.Count(move => move.Outcome == OperatorOutcome.Done);
            return expected with
            {
                Outcome = failed.Outcome is OperatorOutcome.Unavailable or OperatorOutcome.Unknown
                    ? OperatorOutcome.Unknown
                    : OperatorOutcome.Conflict,
                Message = $"{Member} is not drained, because only {done} of {count} completed; approve any open requests, " +
                    $"then repeat the command. The first failure was in {failed.Election}: {failed.Problem}",
            };
        }

        var result = await ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
        return report.Moves.Count == 0 ? result : result with { Message = $"{count} completed; {result.Message}" };

        DrainResult Describe(string message) => expected with { Message = command.DryRun ? ResultText.WithDryRun(message) : message };
    }

    private async Task<DrainResult> ExecuteAsync(OperatorCommand drain, CancellationToken cancellationToken) =>
        DrainResult.Of(await operations.ExecuteAsync(drain, cancellationToken).ConfigureAwait(false));
}
