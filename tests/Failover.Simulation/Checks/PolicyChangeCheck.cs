using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// A failure does not weaken the policy that decides about it: while the leader has failed, the settings replace only the automatic policy.
/// </summary>
internal sealed class PolicyChangeCheck(World world) : Check(world, "policy change")
{
    /// <summary>The part of a lease after which a leader without a renewal is silent on every coordinator's clock.</summary>
    private const double SilentAfter = 0.87;

    private readonly HashSet<string> _failed = [];
    private readonly Dictionary<SessionId, long> _extendedAt = [];

    public override void Extending(MemberProcess process, SessionId session) => _extendedAt[session] = World.Scheduler.Now;

    public override void Proposed(MemberProcess coordinator, IReadOnlyList<Command> commands)
    {
        foreach (var change in commands.OfType<Command.ChangePolicy>().Where(change => change.By.Method == OperatorNote.Application))
        {
            var earlier = new LogEntry(coordinator.Host.Member, default, [.. commands.TakeWhile(other => !ReferenceEquals(other, change))]);
            var state = StateMachine.Apply(coordinator.State, coordinator.State.Index, 0, earlier).State;
            if (state.Elections[change.Election] is { Leader: { } leader, Policy.Name: not PromotionPolicy.AutomaticName })
            {
                var silentMs = (World.Scheduler.Now - _extendedAt.GetValueOrDefault(leader)) / 1_000;
                Require(
                    silentMs < SilentAfter * state.Find(leader)!.Lease!.LeaseMs,
                    $"the settings change the policy of {change.Election}, whose leader {leader} has been silent for {silentMs} ms");
            }
        }
    }

    public override void Applied(MemberProcess process, AppliedEntry applied)
    {
        foreach (var change in applied.IsFirst ? applied.Result.Events : [])
        {
            switch (change)
            {
                case ClusterEvent.Vacated { Cause: not (VacancyCause.HandedOver or VacancyCause.Goodbye) } vacated:
                    _failed.Add(vacated.Election);
                    break;
                case ClusterEvent.Promoted promoted:
                    _failed.Remove(promoted.Election);
                    break;
                case ClusterEvent.PolicySet { By.Method: OperatorNote.Application } set when _failed.Contains(set.Election):
                    Require(
                        applied.Before.Elections[set.Election].Policy.Name == PromotionPolicy.AutomaticName
                            || applied.Effective.OfType<Command.ChangePolicy>().Count(other => other.Election == set.Election) > 1,
                        $"the settings change the policy of {set.Election}, whose leader has failed");
                    break;
            }
        }
    }
}
