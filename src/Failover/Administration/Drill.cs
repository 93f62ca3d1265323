using System.Security.Cryptography;
using System.Text;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>
/// A practice handover to another member and back. Each step has its own idempotency key, so a repeated drill resumes where it stopped.
/// </summary>
internal sealed class Drill(FailoverOperations operations, OperatorCommand.HandOverLeadership first)
{
    private const string ReasonPrefix = "drill: ";

    private string Election => first.Election;

    private OperatorNote By => first.By;

    public Task<OperatorResult> RunAsync(CancellationToken cancellationToken) =>
        first.DryRun ? DryRunAsync(cancellationToken) : ExecuteAsync(cancellationToken);

    private async Task<OperatorResult> ExecuteAsync(CancellationToken cancellationToken)
    {
        var before = StatusNow();
        var there = await operations.ExecuteAsync(first with { By = CreateNote("there"), IsRoutine = true }, cancellationToken)
            .ConfigureAwait(false);
        if (!there.Done)
        {
            return there with { Key = By.Key };
        }

        var middle = StatusNow()!;
        var gapThere = await operations.FindGapAsync(Election, there.Term, cancellationToken).ConfigureAwait(false);
        var (from, to) = (LeaderIn(middle, there.Term - 1) ?? before?.Leader?.Member, LeaderIn(middle, there.Term));
        if (from is null || to is null)
        {
            return new OperatorResult(
                By.Key,
                OperatorOutcome.Conflict,
                $"{Election} changed during the drill, so the leadership was not handed back",
                Election,
                there.Term);
        }

        var back = await operations.ExecuteAsync(
            new OperatorCommand.HandOverLeadership(Election, from, CreateNote("back")) { ExpectedTerm = there.Term, IsRoutine = true },
            cancellationToken).ConfigureAwait(false);
        if (!back.Done)
        {
            // The first handover succeeded, so the outcome must not suggest that nothing was done.
            var outcome = back.Outcome == OperatorOutcome.Unavailable ? OperatorOutcome.Unknown : back.Outcome;
            return back with
            {
                Key = By.Key,
                Outcome = outcome,
                Term = Math.Max(back.Term, there.Term),
                Message = $"{to} leads {Election} now; the return handover failed: {back.Message}",
            };
        }

        var gapBack = await operations.FindGapAsync(Election, back.Term, cancellationToken).ConfigureAwait(false);
        var handedOver = $"{Election} was handed over from {from} to {to} and back";
        if (gapThere is not { } gap || gapBack is not { } second)
        {
            return new OperatorResult(
                By.Key,
                OperatorOutcome.Done,
                $"{handedOver}; the gaps were not measured because the coordinator changed",
                Election,
                back.Term);
        }

        var record = new OperatorCommand.RecordDrill(Election, from, to, [gap, second], By);
        var recorded = await operations.ExecuteAsync(record, cancellationToken).ConfigureAwait(false);
        return recorded.Outcome == OperatorOutcome.Unavailable
            ? recorded with { Outcome = OperatorOutcome.Unknown, Message = $"{handedOver}, but no coordinator has recorded the drill" }
            : recorded;
    }

    /// <summary>The coordinator dry-runs the first handover. The local state shows whether the current leader could lead again.</summary>
    private async Task<OperatorResult> DryRunAsync(CancellationToken cancellationToken)
    {
        var there = await operations.ExecuteAsync(first, cancellationToken).ConfigureAwait(false);
        return there.Done && StatusNow()?.Leader?.Member is { } leader
            ? there with { Message = $"{there.Message}; then back: {WhyNotBack(leader) ?? $"{leader} leads in term {there.Term + 2}"}" }
            : there;
    }

    private string? WhyNotBack(string leader)
    {
        var why = StatusNow()?.Candidates.FirstOrDefault(candidate => candidate.Member == leader)?.Excluded;
        return why is null ? null : $"{leader} could not lead again: {why}";
    }

    private ElectionStatus? StatusNow() => operations.FindElection(Election);

    /// <summary>
    /// Derives a step's key and reason from the drill's. If they would be too long, the key is hashed and the reason is truncated.
    /// </summary>
    private OperatorNote CreateNote(string step)
    {
        var key =
            By.Key.Length + 1 + step.Length <= CommandLimits.Key
                ? By.Key
                : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(By.Key)));
        var reason = By.Reason ?? "rehearsed hand-over";
        return By with
        {
            Key = $"{key}.{step}",
            Reason = $"{ReasonPrefix}{PlainText.Shorten(reason, CommandLimits.Reason - ReasonPrefix.Length)}",
            Digest = null,
        };
    }

    private static string? LeaderIn(ElectionStatus status, long term) =>
        status.History.FirstOrDefault(record => record.Term == term)?.Leader.Member;
}
