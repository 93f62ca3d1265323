using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// A membership change completes only when the new voters no longer need the old ones, and every effective change completes.
/// </summary>
internal sealed class MembershipCheck(World world) : Check(world, "membership")
{
    private readonly Dictionary<string, VoterList> _changes = [];
    private readonly Dictionary<long, long> _endedAt = [];

    public override void Applied(MemberProcess process, AppliedEntry applied)
    {
        if (!applied.IsFirst)
        {
            return;
        }

        foreach (var change in applied.Result.Events)
        {
            if (change is ClusterEvent.VotersChanged { Voters: var voters })
            {
                _changes.Add(voters.By.Key, voters);
                _endedAt.TryAdd(voters.Generation - 1, World.Scheduler.Now);
            }
            else if (change is ClusterEvent.CommandCompleted { Result: var result } && _changes.Remove(result.Key, out var next))
            {
                var have = World.AllHosts.Count(host => next.Has(host.Member) && host.StoredVoters?.Generation >= next.Generation);
                Require(
                    have >= VoterSet.QuorumOf(next.Voters.Length),
                    $"change {result.Key} completed while {have} of {next.Voters.Length} voters have stored set {next.Generation}");
            }
        }
    }

    /// <summary>Rule 3 of docs/design/membership.md: once any member has applied the end, the next voter set may expire leases.</summary>
    public override void RoundConfirmed(MemberProcess coordinator, long generation, long startedAt) => Require(
        startedAt <= _endedAt.GetValueOrDefault(generation, long.MaxValue),
        $"{coordinator.Host.Member} confirms renewals that it received after the end of voter set {generation}");

    public override void Finish() => Require(_changes.Count == 0, $"these changes never completed: {string.Join(", ", _changes.Keys)}");
}
