using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Performs the handovers of a drain or balance that operators have approved. If one operator decides, a handover is that operator's
/// approval. Otherwise the leader resigns, and the resulting request is approved in the name of each operator who approved the plan, so
/// that the state machine still enforces the policy.
/// </summary>
/// <param name="operations">Executes the commands.</param>
/// <param name="feed">This member's state.</param>
/// <param name="approvals">The approvals, which end with the caller's.</param>
/// <param name="subject">The subject of the marks that let a repetition continue, or null for none.</param>
/// <param name="timeout">How long to wait for a promotion request.</param>
/// <param name="time">The clock.</param>
internal sealed class ApprovedHandovers(
    IPlanOperations operations, ClusterFeed feed, PlanApproval[] approvals, string? subject, TimeSpan timeout, TimeProvider time)
{
    /// <summary>How long to wait for the other members to join or leave a key, because they read their lists at different times.</summary>
    public static readonly TimeSpan KeyChangeTime = TimeSpan.FromSeconds(10);

    /// <summary>A command times out before a slow leader service stops, and is then repeated with the same key.</summary>
    private const int MaxAttempts = 30;

    /// <summary>Set when further moves would fail, or could leave more elections without a leader.</summary>
    private volatile bool _isStopped;

    private OperatorNote Caller => approvals[^1].By;

    /// <summary>Performs the moves, and returns them in the same order. One that was not attempted has no outcome.</summary>
    /// <param name="moves">The moves.</param>
    /// <param name="maxAtOnce">The maximum number of concurrent moves.</param>
    /// <param name="cancellationToken">Cancels the moves that have not started. A leader that has resigned must get its successor.</param>
    public async Task<BalanceMove[]> RunAsync(PlannedMove[] moves, int maxAtOnce, CancellationToken cancellationToken)
    {
        // Elections that have no leader come first.
        PlannedMove[] ordered = [.. moves.OrderByDescending(move => move.HasBegun)];
        var results = await BulkExecution.MapAsync(ordered, maxAtOnce, (move, _) => MoveAsync(move), cancellationToken)
            .ConfigureAwait(false);
        var byElection = results.ToDictionary(move => move.Election);
        return [.. moves.Select(move => byElection[move.Move.Election])];
    }

    private async Task<BalanceMove> MoveAsync(PlannedMove planned)
    {
        var move = planned.Move;
        if (_isStopped && !planned.HasBegun)
        {
            return move;
        }

        var result = await PerformAsync(planned).ConfigureAwait(false);
        if (result.IsDone || (NameSyntax.GroupOf(move.Election) is not null && await IsObsoleteAsync(move).ConfigureAwait(false)))
        {
            return move with { Outcome = OperatorOutcome.Done };
        }

        var isLeftVacant = planned.Approvals > 1 && feed.State.Elections.GetValueOrDefault(move.Election) is { IsVacant: true };
        if (isLeftVacant || result.Outcome is OperatorOutcome.Unavailable or OperatorOutcome.Unknown)
        {
            _isStopped = true;
        }

        return move with { Outcome = result.Outcome, Problem = result.Message };
    }

    private async Task<MoveResult> PerformAsync(PlannedMove planned)
    {
        var move = planned.Move;
        if (!planned.HasBegun)
        {
            if (planned.Approvals <= 1)
            {
                var handOver = new OperatorCommand.HandOverLeadership(move.Election, move.To, WithKey(Caller, move, $"to {move.To}"));
                return await ExecuteAsync(handOver with { ExpectedTerm = move.Term, IsRoutine = true }).ConfigureAwait(false);
            }

            var resignation = await ResignAsync(planned).ConfigureAwait(false);
            if (!resignation.IsDone)
            {
                return resignation;
            }
        }

        var promotion = await ApproveAsync(move, approvals[^planned.Approvals..]).ConfigureAwait(false);
        return promotion with { Message = $"{move.From} resigned, but {move.To} was not promoted: {promotion.Message}" };
    }

    private async Task<MoveResult> ResignAsync(PlannedMove planned)
    {
        var (state, move) = (feed.State, planned.Move);
        if (state.Elections.GetValueOrDefault(move.Election) is not { Pause: null } election
            || election.PolicyRevision != planned.PolicyRevision)
        {
            return new MoveResult(OperatorOutcome.Stale, "it was paused or removed, or its policy has changed");
        }

        // Unlike a handover, a resignation is not checked for a successor.
        if (Eligibility.Check(state, election, move.To) is { } obstacle)
        {
            return new MoveResult(OperatorOutcome.NotEligible, $"{move.To} cannot lead: {obstacle.Describe()}");
        }

        var by = WithKey(Mark(approvals[^1], move), move, "move");
        return await ExecuteAsync(new OperatorCommand.ResignLeader(move.Election, by) { ExpectedTerm = move.Term }).ConfigureAwait(false);
    }

    /// <summary>Approves the request that follows a resignation, and each later revision, because it discards the approvals.</summary>
    private async Task<MoveResult> ApproveAsync(BalanceMove move, PlanApproval[] approvers)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        PromotionRequest? approved = null;
        var last = new MoveResult(OperatorOutcome.Unknown, "no promotion request was opened in time");
        while (true)
        {
            var changed = feed.NextChange;
            var state = feed.State;
            if (FindOutcome(state, move) is { } outcome)
            {
                return outcome;
            }

            var request = state.Elections[move.Election].Request;
            var isUnchanged = request is not null && (request.Number, request.Revision) == (approved?.Number, approved?.Revision);
            if (deadline.IsCancellationRequested || isUnchanged)
            {
                return last;
            }

            if (request is null)
            {
                await changed.WaitAsync(deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                continue;
            }

            // An interrupted attempt may have sent some of the approvals.
            approved = request;
            var missing = approvers.Where(approver => request.Approvals.All(given => given.By.Actor != approver.By.Actor));
            var results = await Task.WhenAll(missing.Select(approver => ApproveAsync(move, request, approver))).ConfigureAwait(false);
            last = results.FirstOrDefault(
                result => !result.IsDone, new MoveResult(OperatorOutcome.Conflict, $"request {request.Number} needs more approvals"));
        }
    }

    private Task<MoveResult> ApproveAsync(BalanceMove move, PromotionRequest request, PlanApproval approver)
    {
        var by = WithKey(Mark(approver, move), move, $"{request.Number} {request.Revision}");
        return ExecuteAsync(new OperatorCommand.Approve(move.Election, request.Number, request.Revision, move.To, Force: false, by));
    }

    /// <summary>Returns how a move has ended after its resignation, or null if it can still be approved.</summary>
    private static MoveResult? FindOutcome(ClusterState state, BalanceMove move)
    {
        if (state.Elections.GetValueOrDefault(move.Election) is not { } election || election.Term < move.Term)
        {
            return new MoveResult(OperatorOutcome.Conflict, "the election was removed");
        }

        if (election.History.FirstOrDefault(record => record.Term > move.Term) is { Leader.Member: var successor })
        {
            return successor == move.To ? MoveResult.Done : new MoveResult(OperatorOutcome.Conflict, $"{successor} was promoted instead");
        }

        if (election is { IsVacant: true, Cause: not (VacancyCause.Operator or VacancyCause.HandedOver) })
        {
            return new MoveResult(OperatorOutcome.Conflict, $"the vacancy was not planned ({VacancyText.Of(election.Cause)})");
        }

        // A new request follows a rejection by another operator, which takes precedence over the plan.
        if (election.PassedOver.Any(passed => passed.Session.Member == move.To))
        {
            return new MoveResult(OperatorOutcome.Conflict, "its promotion was rejected");
        }

        return Eligibility.Check(state, election, move.To) is { } obstacle
            ? new MoveResult(OperatorOutcome.NotEligible, obstacle.Describe())
            : null;
    }

    /// <summary>Whether the failed move of a key does not matter, because the key is going or its leadership has ended otherwise.</summary>
    private async Task<bool> IsObsoleteAsync(BalanceMove move)
    {
        using var deadline = new CancellationTokenSource(KeyChangeTime, time);
        while (!deadline.IsCancellationRequested)
        {
            var changed = feed.NextChange;
            if (feed.State.Elections.GetValueOrDefault(move.Election) is not { IsAbandoned: false } key || key.Term != move.Term)
            {
                return true;
            }

            var hasLeaderLeft = !key.Candidates.ContainsKey(move.From);
            var isGoing = hasLeaderLeft || !key.Candidates.ContainsKey(move.To);
            if (!key.IsVacant)
            {
                return isGoing && key.HandOver is null;
            }

            var isCausedByMove = key.Cause == VacancyCause.Operator || (key.Cause == VacancyCause.HandedOver && !hasLeaderLeft);
            if (!isCausedByMove || !isGoing)
            {
                return !isCausedByMove;
            }

            await changed.WaitAsync(deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return false;
    }

    private OperatorNote Mark(PlanApproval approval, BalanceMove move)
    {
        if (subject is null)
        {
            return approval.By;
        }

        var mark = new PlanMark(subject, approval.Digest!.ShortText, approval.At) { Successor = move.To };
        return approval.By with { Reason = mark.AppendToReason(approval.By.Reason!) };
    }

    private OperatorNote WithKey(OperatorNote by, BalanceMove move, string step) =>
        by with { Key = BulkExecution.DeriveKey(Caller.Key, $"{move.Election} {move.Term} {by.Actor} {step}"), Digest = null };

    private async Task<MoveResult> ExecuteAsync(OperatorCommand command)
    {
        var result = await operations.ExecuteMoveAsync(command).ConfigureAwait(false);
        for (var attempt = 1; attempt < MaxAttempts && result.Outcome == OperatorOutcome.Unknown; attempt++)
        {
            var retry = await operations.ExecuteMoveAsync(command).ConfigureAwait(false);
            if (retry.Outcome == OperatorOutcome.Unavailable)
            {
                break;
            }

            result = retry;
        }

        return new MoveResult(result.Outcome, result.Message);
    }
}
