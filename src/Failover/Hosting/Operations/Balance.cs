using System.Security.Cryptography;
using System.Text;
using Failover.Audit;
using Failover.Elections;
using Failover.Operations;
using Failover.Promotion;
using Failover.Shared;

namespace Failover.Hosting.Operations;

/// <summary>
/// Spreads the leaderships by hand-overs. It plans on the log as it is here, and asks the coordinator about each election that would move:
/// only it knows the positions that applications report, and whom it hears. Each hand-over names the term that was looked at.
/// </summary>
internal sealed class Balance(
    FailoverOperations operations, ClusterFeed feed, OperatorNote by, IReadOnlySet<string>? elections, TimeProvider timeProvider)
{
    private const string Purpose = OperatorDecisions.BalanceReason;

    /// <summary>So few at once that the applications keep up, and that the answer comes in time.</summary>
    private const int MostMoves = 40;
    private const int MostAtOnce = 4;
    private const int MostQuestionsAtOnce = 16;

    /// <summary>No hand-over begins later, since a leader service may take its time to stop.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Who may lead an election in the coordinator's eyes.</summary>
    private readonly Dictionary<string, IReadOnlyCollection<string>> _confirmed = new(StringComparer.Ordinal);

    /// <summary>Says which hand-overs would be made.</summary>
    public async Task<BalanceReport> RehearseAsync(CancellationToken cancellationToken)
    {
        var state = feed.State;
        return Report(state, await PlanAsync(state, int.MaxValue, cancellationToken)) with { IsDryRun = true };
    }

    /// <summary>Makes the next few.</summary>
    public async Task<BalanceReport> GoAsync(CancellationToken cancellationToken)
    {
        var started = timeProvider.GetTimestamp();
        var state = feed.State;
        var moves = await PlanAsync(state, MostMoves, cancellationToken);
        var done = new BalanceMove?[Math.Min(moves.Count, MostMoves)];
        await Parallel.ForEachAsync(
            Enumerable.Range(0, done.Length),
            new ParallelOptions { MaxDegreeOfParallelism = MostAtOnce, CancellationToken = cancellationToken },
            async (index, token) =>
            {
                if (timeProvider.GetElapsedTime(started) < Patience)
                {
                    done[index] = await HandOverAsync(moves[index], token);
                }
            });
        BalanceMove[] tried = [.. done.OfType<BalanceMove>()];
        return Report(state, tried) with { Remaining = moves.Count - tried.Length };
    }

    private async Task<BalanceMove> HandOverAsync(BalanceMove move, CancellationToken cancellationToken)
    {
        var result = await operations.ExecuteAsync(
            new OperatorCommand.HandOverLeadership(move.Election, move.To, Sign(move)) { ExpectedTerm = move.Term, IsRoutine = true },
            cancellationToken);
        return move with { Outcome = result.Outcome, Problem = result.Done ? null : result.Message };
    }

    /// <summary>The hand-overs that lead to the most even spread. The coordinator has agreed to the first of them.</summary>
    private async Task<IReadOnlyList<BalanceMove>> PlanAsync(ClusterState state, int first, CancellationToken cancellationToken)
    {
        while (true)
        {
            var moves = LeadershipSpread.Plan([.. Seats(state)]);
            var unknown = moves.Take(first).Where(move => !_confirmed.ContainsKey(move.Election)).ToArray();
            if (unknown.Length == 0)
            {
                return [.. moves.Select(move => new BalanceMove(move.Election, state.Elections[move.Election].Term, move.From, move.To))];
            }

            var answers = new IReadOnlyCollection<string>[unknown.Length];
            await Parallel.ForEachAsync(
                Enumerable.Range(0, unknown.Length),
                new ParallelOptions { MaxDegreeOfParallelism = MostQuestionsAtOnce, CancellationToken = cancellationToken },
                async (index, token) => answers[index] = FindBest(await operations.ExplainAsync(unknown[index].Election, token), unknown[index].From));
            foreach (var (move, best) in unknown.Zip(answers))
            {
                _confirmed[move.Election] = best;
            }
        }
    }

    private IEnumerable<Seat> Seats(ClusterState state) =>
        from election in state.Elections.Values
        where election.Leader is not null
        let leader = election.Leader!.Value.Member
        let holders = elections?.Contains(election.Name) == false ? [] : BalanceRules.FindHolders(state, election)
        select new Seat(
            election.Name,
            leader,
            _confirmed.TryGetValue(election.Name, out var best) ? [.. holders.Where(best.Contains)] : holders);

    /// <summary>
    /// The candidates with the highest priority. Where they report different positions, those decide, and nothing is spread: a leader stays,
    /// and another one gives way to the best.
    /// </summary>
    private static IReadOnlyCollection<string> FindBest(Explanation? explanation, string leader)
    {
        CandidateReport[] able = [.. explanation?.Candidates.Where(candidate => candidate.Rank is not null) ?? []];
        if (able.All(candidate => candidate.Member != leader))
        {
            return [];
        }

        var priority = able.Max(candidate => candidate.Priority);
        var highest = able.Where(candidate => candidate.Priority == priority).ToArray();
        var position = highest.Max(candidate => candidate.Position);
        return highest.All(candidate => candidate.Position == position) ? [.. highest.Select(candidate => candidate.Member)]
            : highest.Any(candidate => candidate.Member == leader) ? [leader]
            : [.. highest.Where(candidate => candidate.Position == position).Select(candidate => candidate.Member)];
    }

    private BalanceReport Report(ClusterState state, IReadOnlyList<BalanceMove> moves) => new()
    {
        Moves = moves,
        LeftOut =
        [
            .. state.Elections.Values
                .Where(election => election.Leader is not null && elections?.Contains(election.Name) != false)
                .Select(election => (election.Name, Why: BalanceRules.WhyLeftOut(state, election)))
                .Where(election => election.Why is not null)
                .GroupBy(election => election.Why!, election => election.Name, StringComparer.Ordinal)
                .Select(group => new BalanceExclusion(group.Key, [.. group])),
        ],
    };

    private OperatorNote Sign(BalanceMove move) => by with
    {
        Key = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{by.Key} {move.Election} {move.Term}"))),
        Reason = $"{Purpose}{PlainText.Shorten(by.Reason ?? "spreads the leaderships", CommandLimits.Reason - Purpose.Length)}",
        Digest = null,
    };
}
