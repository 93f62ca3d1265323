using Failover.Audit;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Balances leaderships through handovers. Each handover is conditional on the term that was planned for.</summary>
internal sealed class Balance(IPlanOperations operations, ClusterFeed feed, PlanScope scope, OperatorNote by, TimeProvider time)
{
    private const string ReasonPrefix = OperatorDecisions.BalanceReason;

    /// <summary>Keeps a batch small, so that applications can keep up and the response arrives in time.</summary>
    private const int MinBatch = 40;

    /// <summary>Each batch plans all elections again, so a batch grows with their number, and the number of batches does not.</summary>
    private const int ElectionsPerMove = 25;

    /// <summary>How many moves of a batch are made one after another, up to <see cref="MaxAtOnce"/>.</summary>
    private const int MovesInTurn = 10;
    private const int MaxAtOnce = 32;

    /// <summary>No handover starts after this time, because leader services may be slow to stop.</summary>
    internal static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    private string Reason =>
        $"{ReasonPrefix}{PlainText.Shorten(by.Reason ?? "spreads the leaderships", CommandLimits.Reason - ReasonPrefix.Length)}";

    /// <summary>Approves the whole plan instead of a batch, because other operators' approvals apply to exactly that plan.</summary>
    public async Task<BalanceReport> ApproveAsync(
        ClusterState state, BalanceRequest request, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var approvals = new PlanApprovals(operations, feed, scope, time);
        var decision = await approvals
            .AddAsync(state, by with { Reason = Reason }, request.ExpectedPlan, request.DryRun, cancellationToken).ConfigureAwait(false);
        if (!decision.MayRun)
        {
            return decision.Report;
        }

        var moves = await new ApprovedHandovers(operations, feed, decision.Approvals, scope.Subject, timeout, time)
            .RunAsync(decision.Plan.Moves, MaxAtOnce, cancellationToken).ConfigureAwait(false);
        if (moves.All(move => move.Outcome == OperatorOutcome.Done))
        {
            await approvals.EndAsync(decision).ConfigureAwait(false);
        }

        return WithTried(decision.Report, moves);
    }

    /// <summary>Returns the planned handovers without performing them.</summary>
    public async Task<BalanceReport> DryRunAsync(ClusterState state, CancellationToken cancellationToken) =>
        await PlanAsync(state, int.MaxValue, cancellationToken).ConfigureAwait(false) with { IsDryRun = true };

    /// <summary>Performs the next batch of handovers.</summary>
    public async Task<BalanceReport> RunAsync(ClusterState state, CancellationToken cancellationToken)
    {
        var batch = Math.Max(MinBatch, state.Elections.Count / ElectionsPerMove);
        var plan = await PlanAsync(state, batch, cancellationToken).ConfigureAwait(false);
        var started = time.GetTimestamp();
        var moves = await BulkExecution.MapAsync(
            [.. plan.Moves.Take(batch)],
            Math.Min(batch / MovesInTurn, MaxAtOnce),
            (BalanceMove move, CancellationToken token) =>
                time.GetElapsedTime(started) < StartTimeout ? HandOverAsync(move, token) : Task.FromResult(move),
            cancellationToken).ConfigureAwait(false);
        return WithTried(plan, moves);
    }

    private static BalanceReport WithTried(BalanceReport plan, BalanceMove[] moves)
    {
        BalanceMove[] tried = [.. moves.Where(move => move.Outcome is not null)];
        return plan with { Moves = tried, Remaining = plan.Moves.Count - tried.Length };
    }

    private async Task<BalanceReport> PlanAsync(ClusterState state, int first, CancellationToken cancellationToken)
    {
        var builder = new PlanBuilder(operations, scope, time) { Limits = new BalanceLimits(state, feed.Clock.Now) };
        return (await builder.BuildAsync(state, first, cancellationToken).ConfigureAwait(false)).ToReport();
    }

    private async Task<BalanceMove> HandOverAsync(BalanceMove move, CancellationToken cancellationToken)
    {
        var note = by with { Key = BulkExecution.DeriveKey(by.Key, $"{move.Election} {move.Term}"), Reason = Reason, Digest = null };
        var result = await operations.ExecuteAsync(
            new OperatorCommand.HandOverLeadership(move.Election, move.To, note) { ExpectedTerm = move.Term, IsRoutine = true },
            cancellationToken).ConfigureAwait(false);
        return move with { Outcome = result.Outcome, Problem = result.Done ? null : result.Message };
    }
}
