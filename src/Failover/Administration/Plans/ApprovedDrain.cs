using Failover.Elections;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// Hands over the leaderships that a drain would leave waiting for approval, and then drains the member. Until then it can take new keys,
/// which are moved in further rounds, or get their successors after the drain.
/// </summary>
internal sealed class ApprovedDrain(
    IPlanOperations operations, ClusterFeed feed, OperatorCommand.DrainMember command, TimeSpan timeout, TimeProvider time)
{
    /// <summary>A plain drain releases everything at once. This limit keeps each vacancy short.</summary>
    private const int MaxAtOnce = BulkExecution.MaxCommandsAtOnce;

    /// <summary>A busy group always has a new key.</summary>
    private const int MaxRounds = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly PlanScope _scope = new() { Drained = command.Member, Approves = true };

    /// <summary>The moves of all rounds. One that was not attempted has no outcome.</summary>
    private readonly List<BalanceMove> _moves = [];

    private string Member => command.Member;

    private PlanBuilder Builder => new(operations, _scope, time);

    public async Task<DrainResult> RunAsync(CancellationToken cancellationToken)
    {
        // An invalid command is rejected, and a retry returns its stored result. Neither may move a leadership.
        if (command.FindProblem() is not null || (!command.DryRun && feed.State.Results.ContainsKey(command.By.Key)))
        {
            return Conclude(await ExecuteAsync(command, cancellationToken).ConfigureAwait(false));
        }

        if (PlanApprovals.WhyNotApprover(command.By) is { } problem)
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

        var decision = await new PlanApprovals(operations, feed, _scope, time)
            .AddAsync(feed.State, command.By, command.ExpectedPlan, command.DryRun, cancellationToken).ConfigureAwait(false);
        if (!decision.MayRun)
        {
            return Describe(expected, decision) with { Handovers = decision.Report };
        }

        var result = await HandOverAsync(decision, cancellationToken).ConfigureAwait(false)
            ?? await DrainAsync(decision, cancellationToken).ConfigureAwait(false);
        BalanceMove[] tried = [.. _moves.Where(move => move.Outcome is not null)];
        return result with { Handovers = decision.Report with { Moves = tried, Remaining = _moves.Count - tried.Length } };
    }

    private static string List(IEnumerable<string> elections) => OperatorRules.List([.. elections.Take(11).Select(ElectionNames.Display)]);

    private DrainResult Describe(DrainResult expected, PlanDecision decision)
    {
        var report = decision.Report;
        if (decision.Change is { } change)
        {
            return Fail(OperatorOutcome.Stale, $"nothing was approved: {change}; review it again") with { Field = "expectedPlan" };
        }

        var warning = DescribeUnhealthyStandbys(feed.State) is { } problem ? $"; however, the drain fails while {problem}" : "";
        if (report.Moves.Count == 0)
        {
            return expected with { Message = expected.Message + warning };
        }

        var count = CountText.Of(report.Moves.Count, "handover");
        var message = report.IsAwaitingApproval
            ? $"approved {count} from {Member}: {report.ApprovedBy.Count} of {report.ApprovalsNeeded} approvals; " +
                $"{Member} is not drained and keeps leading until the last operator approves"
            : $"{Member} is drained after {count}";
        message += string.Concat(report.LapsedApprovals.Select(one => $"; the approval of {one.Actor} has lapsed, because {one.Reason}"));
        message += warning;
        return expected with { Message = command.DryRun ? ResultText.WithDryRun(message) : message };
    }

    /// <summary>Performs the plan, and moves the keys that the member has taken meanwhile. Returns a failure, or null.</summary>
    private async Task<DrainResult?> HandOverAsync(PlanDecision decision, CancellationToken cancellationToken)
    {
        var handovers = new ApprovedHandovers(operations, feed, decision.Approvals, _scope.Subject, timeout, time);
        var moves = decision.Plan.Moves;
        for (var round = 1; round <= MaxRounds && moves.Length > 0; round++)
        {
            _moves.AddRange(await handovers.RunAsync(moves, MaxAtOnce, cancellationToken).ConfigureAwait(false));
            if (_moves.Find(move => move.Outcome is not (null or OperatorOutcome.Done)) is { } failed)
            {
                var isUncertain = failed.Outcome is OperatorOutcome.Unavailable or OperatorOutcome.Unknown;
                return Fail(
                    isUncertain ? OperatorOutcome.Unknown : OperatorOutcome.Conflict,
                    $"{Member} is not drained, because only {CountDone()} of {CountText.Of(_moves.Count, "handover")} completed; " +
                    $"repeat the command. The first failure was in {ElectionNames.Display(failed.Election)}: {failed.Problem}");
            }

            try
            {
                moves = (await Builder.BuildAsync(feed.State, int.MaxValue, cancellationToken).ConfigureAwait(false)).Moves;
            }
            catch (FailoverException error)
            {
                return Fail(OperatorOutcome.Unknown, $"{Member} is not drained yet; repeat the command. {error.Message.TrimEnd('.')}");
            }

            string[] uncovered = [.. moves.Where(move => !decision.Covers(move)).Select(move => move.Move.Election)];
            if (uncovered.Length > 0)
            {
                return Fail(
                    OperatorOutcome.Conflict,
                    $"{Member} is not drained, because the approved plan does not cover {List(uncovered)}; repeat the command");
            }
        }

        return null;
    }

    private async Task<DrainResult> DrainAsync(PlanDecision decision, CancellationToken cancellationToken)
    {
        var before = feed.State;
        if (DescribeUnhealthyStandbys(before) is { } problem)
        {
            var message = before.Members[Member].Drained is null
                ? $"{Member} is not drained, because {problem}; repeat the command when a successor is healthy"
                : $"{Member} was already drained, but {problem}; undrain {Member} to keep the work running, " +
                    "and repeat the command when a successor is healthy";
            return Fail(OperatorOutcome.Conflict, message);
        }

        var result = await ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
        if (result.Outcome != OperatorOutcome.Done)
        {
            return result;
        }

        try
        {
            await SettleAsync(decision, before).ConfigureAwait(false);
        }
        catch (FailoverException error)
        {
            return Fail(OperatorOutcome.Unknown, $"{Member} is drained, but may have left a vacancy. {error.Message.TrimEnd('.')}");
        }

        return Conclude(result);
    }

    /// <summary>
    /// Waits until the drain has released what the member still led, and approves successors for the keys that the approvals cover. Not
    /// cancellable, because those keys would stay without a leader.
    /// </summary>
    private async Task SettleAsync(PlanDecision decision, ClusterState before)
    {
        // The drain has used up the approvals, so these moves have no mark that would repeat them.
        var handovers = new ApprovedHandovers(operations, feed, decision.Approvals, subject: null, timeout, time);
        var groups = decision.Plan.Groups.Select(group => group.Group).ToHashSet<string?>();
        var started = time.GetTimestamp();
        var state = feed.State;
        HashSet<string> open = [.. state.Elections.Values.Where(election => IsOpen(election) && !WasReleased(election)).Select(NameOf)];
        while (open.Count > 0)
        {
            string[] requested = [.. open.Where(name => state.Elections[name].Request is { Candidate: not null })];
            if (requested.Length > 0)
            {
                var plan = await Builder.BuildWithAsync(state, requested, int.MaxValue, CancellationToken.None).ConfigureAwait(false);
                PlannedMove[] covered = [.. plan.Moves.Where(move => move.HasBegun && decision.Covers(move))];
                _moves.AddRange(await handovers.RunAsync(covered, MaxAtOnce, CancellationToken.None).ConfigureAwait(false));
                open.ExceptWith(requested);
            }
            else
            {
                await Task.Delay(PollInterval, time, CancellationToken.None).ConfigureAwait(false);
            }

            state = feed.State;
            open.RemoveWhere(name => !state.Elections.TryGetValue(name, out var election) || !IsOpen(election));
        }

        static string NameOf(ElectionState election) => election.Name;

        bool WasReleased(ElectionState election) =>
            before.Elections.TryGetValue(election.Name, out var earlier) && earlier.Term == election.Term && earlier.IsVacant;

        bool IsOpen(ElectionState election)
        {
            if (!DrainAftermath.IsToBeReleased(election, Member) && !DrainAftermath.IsReleased(election, Member))
            {
                return false;
            }

            var elapsed = time.GetElapsedTime(started);
            var mayGainSuccessor = groups.Contains(NameSyntax.GroupOf(election.Name)) && elapsed < ApprovedHandovers.KeyChangeTime;
            return mayGainSuccessor
                || (DrainAftermath.HasSuccessor(state, election, Member) && elapsed < ApprovedHandovers.KeyChangeTime + timeout);
        }
    }

    /// <summary>Replaces the recorded result, which only predicts the vacancies, with what has happened.</summary>
    private DrainResult Conclude(DrainResult result)
    {
        var state = feed.State;
        if (result.Outcome != OperatorOutcome.Done || state.Members.GetValueOrDefault(Member)?.Drained is null)
        {
            return result;
        }

        var vacant = DrainAftermath.FindVacancies(state, _scope);
        if (vacant.Length > 0)
        {
            return Fail(
                OperatorOutcome.Conflict,
                $"{Member} is drained, but that leaves {CountText.Of(vacant.Length, "election")} without a leader: {List(vacant)}. " +
                $"Review and decide with 'failover approve --member {Member}'");
        }

        var completed = _moves.Count == 0 ? "" : $"{CountText.Of(CountDone(), "handover")} completed; ";
        string[] kept = [.. OperatorRules.LeftVacantBy(state, Member).Union(FindLedWithoutSuccessor(state))];
        var warning = kept.Length == 0 ? "" : $"; it still leads {List(kept)}, where a successor may need approval later";
        return result with { Message = $"{completed}{Member} is drained{warning}" };
    }

    /// <summary>
    /// Names the elections that wait for an unhealthy successor, or returns null. A drained member would release them as soon as that
    /// successor is healthy, when this command can no longer approve it.
    /// </summary>
    private string? DescribeUnhealthyStandbys(ClusterState state)
    {
        List<string> elections = [];
        var standbys = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var name in OperatorRules.LeftVacantBy(state, Member).Intersect(FindLedWithoutSuccessor(state)))
        {
            var election = state.Elections[name];
            var unhealthy = election.Candidates.Keys
                .Where(other => other != Member && Eligibility.Check(state, election, other) is { Reason: IneligibilityReason.Unfit })
                .ToArray();
            if (unhealthy.Length > 0)
            {
                elections.Add(name);
                standbys.UnionWith(unhealthy);
            }
        }

        if (elections.Count == 0)
        {
            return null;
        }

        var verb = standbys.Count == 1 ? "is" : "are";
        return $"{OperatorRules.List([.. standbys])} {verb} unhealthy and no other member can take over {List(elections)}";
    }

    private IEnumerable<string> FindLedWithoutSuccessor(ClusterState state) => state.Elections.Values
        .Where(election => DrainAftermath.IsToBeReleased(election, Member) && !DrainAftermath.HasSuccessor(state, election, Member))
        .Select(election => election.Name);

    private int CountDone() => _moves.Count(move => move.Outcome == OperatorOutcome.Done);

    private DrainResult Fail(OperatorOutcome outcome, string message) =>
        new(command.By.Key, outcome, message) { IsDryRun = command.DryRun };

    private async Task<DrainResult> ExecuteAsync(OperatorCommand drain, CancellationToken cancellationToken) =>
        DrainResult.Of(await operations.ExecuteAsync(drain, cancellationToken).ConfigureAwait(false));
}
