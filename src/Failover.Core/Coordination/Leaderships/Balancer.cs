using Failover.Audit;
using Failover.Coordination.Members;
using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Leaderships;

/// <summary>
/// Balances leaderships through handovers, among the members that request it, once those members have been stable for their delay. Each
/// partition set and each election group is balanced separately, and all ordinary elections together (docs/design/coordinator.md).
/// </summary>
internal sealed class Balancer(TermContext context, CandidateTracker candidates, StarvationTracker starvation)
{
    /// <summary>Limits how many leader services of a group restart at once, and how long planning blocks the coordinator.</summary>
    public const int MaxHandOvers = 32;

    /// <summary>How many elections a round may consider moving. Examining tens of thousands would block the coordinator.</summary>
    public const int MaxExamined = 2_000;

    /// <summary>The name of the group of all ordinary elections.</summary>
    private const string Ordinary = "";

    private const string Reason = $"{OperatorDecisions.BalanceReason}spreads the leaderships";

    private static readonly TimeSpan RoundInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MinIdleInterval = TimeSpan.FromSeconds(1);

    /// <summary>The scopes that are balanced separately. Each has at least one session that requested balancing.</summary>
    private readonly Dictionary<string, Group> _groups = [];

    /// <summary>The ordinary elections that each session allows to be moved.</summary>
    private readonly HashSet<(SessionId Session, string Election)> _movable = [];

    private TimeSpan _nextRound;

    /// <summary>Records the balancing setting of a session's registration for an election that is not a partition.</summary>
    public void RequestForElection(SessionId session, Registration registration)
    {
        var scope = NameSyntax.GroupOf(registration.Election) is null ? Ordinary : context.State.BalanceScopeOf(registration.Election);
        if (Request(scope, session, registration) && scope == Ordinary)
        {
            _movable.Add((session, registration.Election));
        }
    }

    /// <summary>Records the balancing setting of a session's registration for a partition set.</summary>
    public void RequestForSet(SessionId session, Registration registration) => Request(registration.Election, session, registration);

    /// <summary>Removes the requests of a closed session.</summary>
    public void Forget(SessionId session)
    {
        _movable.RemoveWhere(request => request.Session == session);
        foreach (var (name, group) in _groups)
        {
            if (group.Delays.Remove(session) && group.Delays.Count == 0)
            {
                _groups.Remove(name);
            }
        }
    }

    public void Rebalance(EntryPlan plan, DateTimeOffset wallClock)
    {
        if (context.Now < _nextRound)
        {
            context.Wake(_nextRound);
            return;
        }

        foreach (var (name, group) in _groups)
        {
            _nextRound = context.Now + RoundInterval;
            var delay = group.Delays.Values.Max();
            var available = group.Delays.Keys.Where(session => IsAvailable(plan.State, session)).ToHashSet();
            if (!available.SetEquals(group.Available))
            {
                (group.Available, group.DueAt) = (available, context.Now + delay);
            }
            else if (context.Now >= group.DueAt)
            {
                // A balanced group is checked again, because quarantines, pauses and positions change without a membership change.
                var idleInterval = delay > MinIdleInterval ? delay : MinIdleInterval;
                group.DueAt = context.Now + (StartHandOvers(plan, name, group, wallClock) ? RoundInterval : idleInterval);
            }

            context.Wake(group.DueAt);
        }
    }

    private bool Request(string name, SessionId session, Registration registration)
    {
        if (registration.BalanceDelayMs is not { } milliseconds)
        {
            return false;
        }

        var delays = (_groups[name] = _groups.GetValueOrDefault(name) ?? new Group()).Delays;
        delays[session] = TimeSpan.FromMilliseconds(Math.Max(milliseconds, delays.GetValueOrDefault(session).TotalMilliseconds));
        return true;
    }

    private bool IsAvailable(ClusterState state, SessionId session) =>
        state.Find(session) is { Unfit: null, Deposed: null }
        && state.Members[session.Member].Drained is null
        && candidates.WhyUnavailable(session) is null;

    /// <summary>Starts the next handovers of a group. Returns false if the group is as even as it can be for now.</summary>
    private bool StartHandOvers(EntryPlan plan, string name, Group group, DateTimeOffset wallClock)
    {
        if (starvation.WouldDelayEntry)
        {
            return false;
        }

        var state = plan.State;
        var failed = new FailedTargets(state, wallClock);
        List<ElectionState> examined = [];
        Dictionary<string, int> otherLoads = [];
        Dictionary<string, int> otherProvenLoads = [];
        var hasUnproven = false;
        var room = MaxHandOvers;
        var count = 0;
        foreach (var election in FindElections(state, name))
        {
            // A change in the entry that is being planned has no time yet, so only the committed history is read.
            var isCommitted = election.Since != default;
            if (!isCommitted && election.Cause == VacancyCause.ServiceFailed)
            {
                return true;
            }

            failed.Add(isCommitted ? election : context.State.Elections.GetValueOrDefault(election.Name) ?? election);
            var isExamined = count++ / MaxExamined == group.Slice;
            if (election.HandOver is not null)
            {
                room--;
            }

            // A leadership that is being handed over already counts for its target.
            if ((election.HandOver?.Target ?? election.Leader?.Member) is not { } leader)
            {
                continue;
            }

            var isUnproven = FailureHistory.IsUnproven(election, wallClock);
            hasUnproven |= isUnproven;
            if (isExamined && election.HandOver is null && !isUnproven)
            {
                examined.Add(election);
            }
            else
            {
                otherLoads[leader] = otherLoads.GetValueOrDefault(leader) + 1;
                otherProvenLoads[leader] = otherProvenLoads.GetValueOrDefault(leader) + (isUnproven ? 0 : 1);
            }
        }

        var placements = examined.ConvertAll(election => new LeadershipPlacement(
            election.Name, election.Leader!.Value.Member, FindHolders(state, election, name, group.Available, failed)));
        var moves = LeadershipSpread.Plan(placements, maxSteps: room, otherLoads);
        if (hasUnproven)
        {
            // Failing work changes members with each failure, so keep only the moves that are also needed without it.
            moves = LeadershipSpread.Plan(RestrictTo(moves, placements), maxSteps: room, otherProvenLoads);
        }

        foreach (var move in moves.Take(room).TakeWhile(_ => !plan.IsFull))
        {
            var by = new OperatorNote("balancer", Reason, $"balance-{state.Index}-{plan.Count}", OperatorNote.Application);
            plan.Add(new Command.BeginHandOver(move.Election, state.Elections[move.Election].Term, move.To, by) { IsRoutine = true });
        }

        if (moves.Count > 0 || room < MaxHandOvers)
        {
            return true;
        }

        // Nothing in this slice can move, so the next round examines the following one.
        group.Slice = (group.Slice + 1) * MaxExamined < count ? group.Slice + 1 : 0;
        return group.Slice > 0;
    }

    private static List<LeadershipPlacement> RestrictTo(IReadOnlyList<LeadershipMove> moves, List<LeadershipPlacement> placements)
    {
        var targets = moves.ToDictionary(move => move.Election, move => move.To);
        return placements.ConvertAll(item => item with
        {
            Holders = [.. item.Holders.Where(member => member == item.Leader || member == targets.GetValueOrDefault(item.Election))],
        });
    }

    private static IEnumerable<ElectionState> FindElections(ClusterState state, string scope)
    {
        if (state.PartitionSets.TryGetValue(scope, out var set))
        {
            return set.Partitions.Select(partition => state.Elections[partition.Election]);
        }

        if (NameSyntax.GroupOf(scope) is { } group)
        {
            var prefix = $"{group}{NameSyntax.GroupSeparator}";
            return state.Elections.Values.Where(election => election.Name.StartsWith(prefix, StringComparison.Ordinal));
        }

        return state.Elections.Values.Where(election => state.BalanceScopeOf(election.Name) == scope);
    }

    /// <summary>Returns the members that may lead the election, or none if its leadership must not move.</summary>
    private string[] FindHolders(
        ClusterState state, ElectionState election, string group, HashSet<SessionId> available, FailedTargets failed)
    {
        if (!AllowsBalancing(election.Policy)
            || election.Leader is not { } leader
            || !available.Contains(leader)
            || starvation.IsStalled(leader)
            || (group == Ordinary && !_movable.Contains((leader, election.Name))))
        {
            return [];
        }

        // A leader that is not a target remains a holder, or it would lose everything instead of its excess.
        var position = candidates.PositionOf(election.Name, leader.Member);
        return
        [
            .. BalanceRules.FindHolders(state, election)
                .Where(member => member == leader.Member || IsTarget(state.SessionOf(member)!.Id))
                .Where(member => candidates.PositionOf(election.Name, member) >= position),
        ];

        // A starved member stays available, or each spike would restart the delay.
        bool IsTarget(SessionId session) =>
            available.Contains(session) && !starvation.IsStarved(session) && !failed.Contains(election.Name, session.Member);
    }

    /// <summary>If automatic promotions are limited, they are reserved for failures.</summary>
    public static bool AllowsBalancing(PromotionPolicy policy) =>
        policy is { Name: PromotionPolicy.AutomaticName } or { Name: PromotionPolicy.WithinLimitsName, MostPromotions: null };

    private sealed class Group
    {
        /// <summary>The delay that each session requests.</summary>
        public Dictionary<SessionId, TimeSpan> Delays { get; } = [];

        /// <summary>The sessions that could lead in the last round.</summary>
        public HashSet<SessionId> Available { get; set; } = [];

        public TimeSpan DueAt { get; set; }

        /// <summary>Which <see cref="MaxExamined"/> elections the next round examines.</summary>
        public int Slice { get; set; }
    }
}
