using Failover.Elections;
using Failover.Operations;
using Failover.Promotion;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Decides which elections a drain or a balance moves, and what the approval of each move depends on.</summary>
internal sealed class PlanBuilder(IFailoverOperations operations, PlanScope scope, TimeProvider time)
{
    /// <inheritdoc cref="MovePlanner.Limits"/>
    public BalanceLimits? Limits { get; init; }

    /// <summary>Plans the command on the current state, including the moves that an interrupted attempt has begun.</summary>
    /// <param name="state">The current state.</param>
    /// <param name="first">How many moves the caller will use.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<MovePlan> BuildAsync(ClusterState state, int first, CancellationToken cancellationToken)
    {
        var begun = scope.Approves ? StoredPlans.FindBegun(state, scope) : [];
        var plan = await BuildWithAsync(state, begun, first, cancellationToken).ConfigureAwait(false);
        return scope.Drained is { } member
            ? plan with { WithoutStandby = await FindWithoutStandbyAsync(state, plan, member, cancellationToken).ConfigureAwait(false) }
            : plan;
    }

    /// <summary>Plans the command, including successors for the given elections, which it has left without a leader.</summary>
    public Task<MovePlan> BuildWithAsync(ClusterState state, IEnumerable<string> begun, int first, CancellationToken cancellationToken)
    {
        // Another operator's pause or rejection takes precedence over the plan.
        ElectionState[] resumed =
        [
            .. begun.Select(name => state.Elections[name])
                .Where(election => election is { Pause: null, PassedOver: [], History: [_, ..] })
                .Select(Rewinding.ToLastLeader),
        ];
        return PlanAsync(state, resumed, [.. resumed.Select(election => election.Name)], first, cancellationToken);
    }

    /// <summary>
    /// Returns the rest of the plan that an interrupted attempt was performing, or null if none of its named elections is left. That plan
    /// is too large to store, so it is made again from the leaders at the time of its approval, and is used only if it has the same digest.
    /// </summary>
    public async Task<MovePlan?> ResumeAsync(
        ClusterState state, MovePlan current, PlanApproval approval, CancellationToken cancellationToken)
    {
        ElectionState[] rewound =
        [
            .. state.Elections.Values.Select(election => Rewinding.ToTime(election, approval.At))
                .Where(election => !ReferenceEquals(election, state.Elections[election.Name])),
        ];
        var original = await PlanAsync(state, rewound, begun: [], int.MaxValue, cancellationToken).ConfigureAwait(false);
        var begun = current.Moves.Where(move => move.HasBegun).Select(move => move.Move.Election).ToHashSet();
        PlannedMove[] rest =
        [
            .. original.Moves.Where(move => move.GroupDigest is null && IsOpen(move.Move))
                .Select(move => move with { HasBegun = begun.Contains(move.Move.Election) }),
        ];
        if (original.Digest.Named != approval.Digest!.Named || !rest.Any(move => move.IsApprovedByName))
        {
            return null;
        }

        return current with
        {
            Moves = [.. rest, .. current.Moves.Where(move => move.GroupDigest is not null)],
            Digest = current.Digest with { Named = original.Digest.Named },
        };

        bool IsOpen(BalanceMove move) =>
            state.Elections[move.Election].Term == move.Term
            && (begun.Contains(move.Election) || state.Elections[move.Election] is { IsVacant: false, HandOver: null });
    }

    private async Task<MovePlan> PlanAsync(
        ClusterState current, ElectionState[] rewound, HashSet<string> begun, int first, CancellationToken cancellationToken)
    {
        var state = current with { Elections = current.Elections.With(rewound) };
        HashSet<string> guarded = [.. FindGuarded(state), .. begun];
        var isDrain = scope.Drained is not null;
        var movable = isDrain ? state : state with { Elections = state.Elections.With([.. WithoutObstacles(state, guarded)]) };
        var rewoundNames = rewound.Select(election => election.Name).ToHashSet();
        var planner = new MovePlanner(names => ExplainAsync(names, rewoundNames, cancellationToken), scope.Drained, time)
        {
            Limits = Limits,
        };
        var moves = await planner
            .PlanAsync(movable, isDrain ? guarded : begun, name => !isDrain && scope.Includes(name), first, cancellationToken)
            .ConfigureAwait(false);
        PlannedGroup[] groups = scope.Approves ? [.. FindGroups(state, guarded)] : [];
        var digests = groups.ToDictionary(group => (group.Group, group.Policy), PlanDigest.OfGroup);
        BalanceExclusion[] leftOut = isDrain ? [] : [.. FindExclusions(movable), .. Limits?.Exclusions ?? []];
        return new MovePlan([.. moves.Select(Describe)], groups, leftOut) { SkippedMembers = [.. Limits?.SkippedMembers ?? []] };

        PlannedMove Describe(BalanceMove move)
        {
            var election = state.Elections[move.Election];
            if (!guarded.Contains(move.Election))
            {
                return new PlannedMove(move, election.PolicyRevision, Approvals: 0);
            }

            return new PlannedMove(move, election.PolicyRevision, election.Policy.Approvals)
            {
                GroupDigest = NameSyntax.GroupOf(move.Election) is { } group ? digests.GetValueOrDefault((group, election.Policy)) : null,
                HasBegun = begun.Contains(move.Election),
            };
        }
    }

    private async Task<string[]> FindWithoutStandbyAsync(
        ClusterState state, MovePlan plan, string member, CancellationToken cancellationToken)
    {
        var planned = plan.Moves.Select(move => move.Move.Election);

        // A deleted key never gains a standby, and its work may take long to stop.
        ElectionState[] unplanned =
        [
            .. DrainAftermath.FindUnmoved(state, member).ExceptBy(planned, election => election.Name)
                .Where(election => !DrainAftermath.HasLeftKey(election, member)),
        ];

        // The plan omits the elections whose policy allows a successor, but only the coordinator knows whether one is reachable.
        HashSet<string> allowed =
        [
            .. unplanned.Where(election => IsAtRest(election) && !NeedsApproval(state, election)).Select(election => election.Name),
        ];
        var planner = new MovePlanner(names => ExplainAsync(names, rewound: [], cancellationToken), member, time);
        var moves = await planner.PlanAsync(state, allowed, _ => false, int.MaxValue, cancellationToken).ConfigureAwait(false);
        return
        [
            .. unplanned.Where(election => IsAtRest(election) || !DrainAftermath.HasSuccessor(state, election, member))
                .Select(election => election.Name)
                .Except(moves.Select(move => move.Election)),
        ];
    }

    private static bool IsAtRest(ElectionState election) => election is { IsVacant: false, HandOver: null };

    /// <summary>Whether the election has eligible successors, and each needs approval. A custom policy decides only later.</summary>
    private static bool NeedsApproval(ClusterState state, ElectionState election)
    {
        var released = election with { Leader = null, Cause = VacancyCause.HandedOver };
        string[] successors = [.. MovePlanner.FindSuccessors(state, election)];
        return successors.Length > 0
            && successors.All(name => ApprovalRules.WhyNotApproved(released, state.SessionOf(name)!, election.PolicyRevision) is not null);
    }

    /// <summary>The elections that move only because operators approve. In a drain, a paused election keeps its leader.</summary>
    private IEnumerable<string> FindGuarded(ClusterState state)
    {
        if (scope.Drained is { } member)
        {
            return DrainAftermath.FindUnmoved(state, member).Where(election => IsAtRest(election) && NeedsApproval(state, election))
                .Select(election => election.Name);
        }

        return state.Elections.Values.Where(election => scope.Approves && BalanceRules.RequiresApproval(state, election))
            .Select(election => election.Name);
    }

    /// <summary>Every approved leader counts as an operator's choice, so that choice must not prevent an approved move.</summary>
    private IEnumerable<ElectionState> WithoutObstacles(ClusterState state, HashSet<string> guarded)
    {
        foreach (var election in state.Elections.Values)
        {
            if (guarded.Contains(election.Name))
            {
                yield return election with { Policy = PromotionPolicy.Automatic, ChosenBy = null };
            }
            else if (scope.IncludesChosen && election.ChosenBy is not null)
            {
                yield return election with { ChosenBy = null };
            }
        }
    }

    /// <summary>
    /// The groups that are approved as a whole, even if none of their keys moves now. If only some keys are selected, the operator may lack
    /// permission for the others, so those that move are approved by name.
    /// </summary>
    private IEnumerable<PlannedGroup> FindGroups(ClusterState state, HashSet<string> guarded)
    {
        foreach (var keys in state.Elections.Values.GroupBy(election => NameSyntax.GroupOf(election.Name)))
        {
            if (keys.Key is not { } group || !keys.All(key => scope.Includes(key.Name)))
            {
                continue;
            }

            // A quarantine concerns one key, and must not change the successors of the whole group.
            string[] successors =
            [
                .. keys.SelectMany(key => key.Candidates.Keys.Where(member => member != scope.Drained
                        && Eligibility.Check(state, key, member) is null or { Reason: IneligibilityReason.Quarantined }))
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ];
            var covered = keys.Where(key => successors.Length > 0 && (guarded.Contains(key.Name) || MayNeedApproval(key)));
            foreach (var policy in covered.Select(key => key.Policy).Distinct())
            {
                yield return new PlannedGroup(group, policy, successors);
            }
        }
    }

    private bool MayNeedApproval(ElectionState election)
    {
        var isBuiltIn = election.Policy.Name is PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName;
        if (scope.Drained is not { } member)
        {
            return isBuiltIn;
        }

        return isBuiltIn && DrainAftermath.IsGuarded(election.Policy) && election.Candidates.ContainsKey(member);
    }

    private BalanceExclusion[] FindExclusions(ClusterState state) =>
    [
        .. state.Elections.Values.Where(election => !election.IsVacant && scope.Includes(election.Name))
            .GroupBy(election => BalanceRules.WhyExcluded(state, election))
            .Where(alike => alike.Key is not null)
            .Select(alike => new BalanceExclusion(alike.Key!, [.. alike.Select(election => election.Name)])
            {
                Kind = BalanceRules.FindExclusion(state, alike.First())!.Value,
            }),
    ];

    /// <summary>The coordinator applies the quarantines that rewinding has removed, so for those elections the state decides.</summary>
    private async Task<IReadOnlyList<Explanation>> ExplainAsync(
        string[] names, HashSet<string> rewound, CancellationToken cancellationToken)
    {
        var explanations = await BulkExecution.ExplainAllAsync(operations, names, cancellationToken).ConfigureAwait(false);
        return [.. explanations.Select(one => rewound.Contains(one.Election) ? WithoutQuarantines(one) : one)];

        static Explanation WithoutQuarantines(Explanation explanation) => explanation with
        {
            Candidates = [.. explanation.Candidates.Select(candidate => candidate.CanForce ? candidate with { Rank = 1 } : candidate)],
        };
    }
}
