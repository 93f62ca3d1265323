using Failover.Elections;
using Failover.Operations;

namespace Failover.Administration;

/// <summary>Waits briefly for candidates that are reconnecting, because a plan without them would be uneven or incomplete.</summary>
internal static class LateCandidates
{
    public const int MaxAttempts = 10;

    public static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(300);

    public static bool IsLate(CandidateReport candidate) => Ineligibility.IsLate(ReceivedTexts.ReasonOf(candidate));

    /// <summary>Returns the last explanation of each election. Repeats those in which a member other than the leader is late.</summary>
    public static async Task<IReadOnlyCollection<Explanation>> ExplainAsync(
        Func<string[], Task<IReadOnlyList<Explanation>>> explain,
        string[] elections,
        string? leader,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        Dictionary<string, Explanation> latest = [];
        for (var attempt = 1; ; attempt++)
        {
            var explanations = await explain(elections).ConfigureAwait(false);
            foreach (var explanation in explanations)
            {
                latest[explanation.Election] = explanation;
            }

            elections = [.. explanations.Where(explanation => explanation.Candidates.Any(IsAwaited)).Select(late => late.Election)];
            if (elections is [] || attempt == MaxAttempts)
            {
                return latest.Values;
            }

            await Task.Delay(RetryDelay, time, cancellationToken).ConfigureAwait(false);
        }

        bool IsAwaited(CandidateReport candidate) => candidate.Member != leader && IsLate(candidate);
    }
}
