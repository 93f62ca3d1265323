using Failover.Audit;
using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Promotion;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Balances leaderships through handovers. Each handover is conditional on the term that was planned for.</summary>
internal sealed class Balance(
    FailoverOperations operations, ClusterFeed feed, OperatorNote by, IReadOnlySet<string>? elections, TimeProvider timeProvider)
{
    private const string Verb = "balance";
    private const string ReasonPrefix = OperatorDecisions.BalanceReason;

    /// <summary>Keeps a batch small, so that applications can keep up and the response arrives in time.</summary>
    private const int MaxMoves = 40;
    private const int MaxAtOnce = 4;
    private const int MaxApprovedAtOnce = 32;

    /// <summary>No handover starts after this time, because leader services may be slow to stop.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The elections that move only because the caller approves.</summary>
    private HashSet<string> _guarded = [];

    private string Reason =>
        $"{ReasonPrefix}{PlainText.Shorten(by.Reason ?? "spreads the leaderships", CommandLimits.Reason - ReasonPrefix.Length)}";

    /// <summary>Approves the whole plan instead of a batch, because other operators' approvals apply to exactly that plan.</summary>
    public async Task<BalanceReport> ApproveAsync(ApprovedHandovers handovers, bool dryRun, CancellationToken cancellationToken)
    {
        var state = feed.State;
        _guarded = [.. state.Elections.Values.Where(election => BalanceRules.RequiresApproval(state, election)).Select(one => one.Name)];
        var moves = await PlanAsync(state, int.MaxValue, cancellationToken).ConfigureAwait(false);
        return await handovers.RunAsync(
            Verb,
            Report(state, moves) with { IsDryRun = dryRun },
            [.. moves.Where(move => _guarded.Contains(move.Election)).Select(move => state.Elections[move.Election])],
            by with { Reason = Reason },
            MaxApprovedAtOnce,
            cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Returns the planned handovers without performing them.</summary>
    public async Task<BalanceReport> DryRunAsync(CancellationToken cancellationToken)
    {
        var state = feed.State;
        return Report(state, await PlanAsync(state, int.MaxValue, cancellationToken).ConfigureAwait(false)) with { IsDryRun = true };
    }

    /// <summary>Performs the next batch of handovers.</summary>
    public async Task<BalanceReport> RunAsync(CancellationToken cancellationToken)
    {
        var started = timeProvider.GetTimestamp();
        var state = feed.State;
        var moves = await PlanAsync(state, MaxMoves, cancellationToken).ConfigureAwait(false);
        var done = new BalanceMove?[Math.Min(moves.Length, MaxMoves)];
        await Parallel.ForEachAsync(
            Enumerable.Range(0, done.Length),
            new ParallelOptions { MaxDegreeOfParallelism = MaxAtOnce, CancellationToken = cancellationToken },
            async (index, token) =>
            {
                if (timeProvider.GetElapsedTime(started) < StartTimeout)
                {
                    done[index] = await HandOverAsync(moves[index], token).ConfigureAwait(false);
                }
            }).ConfigureAwait(false);
        BalanceMove[] tried = [.. done.OfType<BalanceMove>()];
        return Report(state, tried) with { Remaining = moves.Length - tried.Length };
    }

    private async Task<BalanceMove> HandOverAsync(BalanceMove move, CancellationToken cancellationToken)
    {
        var result = await operations.ExecuteAsync(
            new OperatorCommand.HandOverLeadership(move.Election, move.To, CreateNote(move)) { ExpectedTerm = move.Term, IsRoutine = true },
            cancellationToken).ConfigureAwait(false);
        return move with { Outcome = result.Outcome, Problem = result.Done ? null : result.Message };
    }

    private Task<BalanceMove[]> PlanAsync(ClusterState state, int first, CancellationToken cancellationToken)
    {
        var approved = state with { Elections = ElectionTable.Of(state.Elections.Values.Select(AsApproved)) };
        return new MovePlanner(names => BulkExecution.ExplainAllAsync(operations, names, cancellationToken), drained: null, timeProvider)
            .PlanAsync(approved, leaving: new HashSet<string>(), name => elections?.Contains(name) != false, first, cancellationToken);
    }

    /// <summary>Every approved leader counts as an operator's choice, so that choice must not prevent an approved move.</summary>
    private ElectionState AsApproved(ElectionState election) =>
        _guarded.Contains(election.Name) ? election with { Policy = PromotionPolicy.Automatic, ChosenBy = null } : election;

    private BalanceReport Report(ClusterState state, IReadOnlyList<BalanceMove> moves) => new()
    {
        Moves = moves,
        LeftOut =
        [
            .. state.Elections.Values
                .Where(election => election.Leader is not null && elections?.Contains(election.Name) != false)
                .Select(AsApproved)
                .GroupBy(election => BalanceRules.WhyExcluded(state, election))
                .Where(group => group.Key is not null)
                .Select(group => new BalanceExclusion(group.Key!, [.. group.Select(election => election.Name)])
                {
                    Kind = BalanceRules.FindExclusion(state, group.First())!.Value,
                }),
        ],
    };

    private OperatorNote CreateNote(BalanceMove move) =>
        by with { Key = BulkExecution.DeriveKey(by.Key, $"{move.Election} {move.Term}"), Reason = Reason, Digest = null };
}
