using Failover.Elections;
using Failover.Operations;
using Failover.Promotion;

namespace Failover.Administration;

/// <summary>
/// Plans the handovers of a drain or a balance. It plans on the replicated state, and then queries the coordinator for each election that
/// would move, because only the coordinator knows the reported positions and which members are reachable.
/// </summary>
/// <param name="explain">Returns the coordinator's explanations of elections.</param>
/// <param name="drained">The member that is being drained, which is not awaited if it is late; null for a balance.</param>
/// <param name="time">The clock.</param>
internal sealed class MovePlanner(Func<string[], Task<IReadOnlyList<Explanation>>> explain, string? drained, TimeProvider time)
{
    /// <summary>Lateness concerns a member, so the first few elections show it without querying thousands again and again.</summary>
    private const int FirstQueries = 64;

    /// <summary>The members that stayed late, which are not awaited a second time.</summary>
    private readonly HashSet<string> _absent = [];

    /// <summary>Null for an approved plan, which neither a short spike nor the passing of time may change.</summary>
    public BalanceLimits? Limits { get; init; }

    /// <summary>Returns the moves to the most even distribution. At least the first ones are confirmed with the coordinator.</summary>
    /// <param name="state">The state to plan on.</param>
    /// <param name="leaving">The elections that must leave their leader if another member can lead them.</param>
    /// <param name="mayBalance">Whether another election may move to even out the distribution.</param>
    /// <param name="first">How many moves the caller will use.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<BalanceMove[]> PlanAsync(
        ClusterState state, IReadOnlySet<string> leaving, Func<string, bool> mayBalance, int first, CancellationToken cancellationToken)
    {
        var placements = new OrderedDictionary<string, LeadershipPlacement>();
        foreach (var election in state.Elections.Values.Where(election => !election.IsVacant))
        {
            placements[election.Name] = new LeadershipPlacement(election.Name, election.Leader!.Value.Member, FindHolders(election));
        }

        HashSet<string> confirmed = [];
        while (true)
        {
            // Each set or group is spread separately, as automatic balancing does, so that neither undoes the other's moves.
            LeadershipMove[] moves =
            [
                .. placements.Values.GroupBy(placement => state.BalanceScopeOf(placement.Election))
                    .SelectMany(scope => LeadershipSpread.Plan([.. scope])),
            ];
            if (moves.Take(first).All(move => confirmed.Contains(move.Election)))
            {
                return [.. moves.Select(move => new BalanceMove(move.Election, state.Elections[move.Election].Term, move.From, move.To))];
            }

            // Each pass plans all elections, so the queries double to keep the passes few.
            var count = confirmed.Count == 0 ? FirstQueries : Math.Max(first, confirmed.Count);
            string[] unknown = [.. moves.Select(move => move.Election).Where(name => !confirmed.Contains(name)).Take(count)];
            confirmed.UnionWith(unknown);
            var explanations = await ExplainAsync(unknown, cancellationToken).ConfigureAwait(false);
            foreach (var name in unknown)
            {
                var (placement, explanation) = (placements[name], explanations.GetValueOrDefault(name));
                var best = FindBest(placement, explanation?.Candidates ?? [], leaving.Contains(name));
                placements[name] = placement with { Holders = Limits?.WithoutStarved(placement.Leader, best, explanation) ?? best };
            }
        }

        IReadOnlyCollection<string> FindHolders(ElectionState election)
        {
            if (leaving.Contains(election.Name))
            {
                return [.. FindSuccessors(state, election)];
            }

            var holders = mayBalance(election.Name) ? BalanceRules.FindHolders(state, election) : [];
            return Limits?.WithoutFailed(election, holders) ?? holders;
        }
    }

    /// <summary>The candidates other than the leader that the replicated state allows to lead.</summary>
    public static IEnumerable<string> FindSuccessors(ClusterState state, ElectionState election) =>
        election.Candidates.Keys.Where(member => member != election.Leader?.Member && Eligibility.Check(state, election, member) is null);

    private async Task<Dictionary<string, Explanation>> ExplainAsync(string[] elections, CancellationToken cancellationToken)
    {
        var explanations = await LateCandidates.ExplainAsync(QueryAsync, elections, drained, time, cancellationToken).ConfigureAwait(false);
        _absent.UnionWith(explanations.SelectMany(one => one.Candidates).Where(LateCandidates.IsLate).Select(late => late.Member));
        return explanations.ToDictionary(explanation => explanation.Election);

        async Task<IReadOnlyList<Explanation>> QueryAsync(string[] names) =>
            [.. (await explain(names).ConfigureAwait(false)).Select(WithoutAbsent)];

        Explanation WithoutAbsent(Explanation explanation) =>
            explanation with { Candidates = [.. explanation.Candidates.Where(candidate => !_absent.Contains(candidate.Member))] };
    }

    /// <summary>
    /// Returns the reachable holders with the highest priority. If their positions differ, position takes precedence over balance: the
    /// leader stays if it is one of them, and otherwise yields to the highest position.
    /// </summary>
    private static string[] FindBest(LeadershipPlacement placement, IReadOnlyList<CandidateReport> candidates, bool isLeaving)
    {
        CandidateReport[] reachable = [.. candidates.Where(candidate => candidate.Rank is not null)];
        CandidateReport[] holders = [.. reachable.Where(candidate => placement.Holders.Contains(candidate.Member))];
        if (holders.Length == 0 || (!isLeaving && reachable.All(candidate => candidate.Member != placement.Leader)))
        {
            return [];
        }

        var priority = holders.Max(candidate => candidate.Priority);
        CandidateReport[] highest = [.. holders.Where(candidate => candidate.Priority == priority)];
        var position = highest.Max(candidate => candidate.Position);
        if (highest.Any(candidate => candidate.Position != position) && highest.Any(candidate => candidate.Member == placement.Leader))
        {
            return [placement.Leader];
        }

        return [.. highest.Where(candidate => candidate.Position == position).Select(candidate => candidate.Member)];
    }
}
