using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// An operator hears of a changed list of members only when those on it can go on without the members before; and of each change that took
/// effect he does hear.
/// </summary>
internal sealed class ListCheck(World world) : Check(world, "lists")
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
                _endedAt.TryAdd(voters.Generation - 1, World.Agenda.Now);
            }
            else if (change is ClusterEvent.CommandCompleted { Result: var result } && _changes.Remove(result.Key, out var list))
            {
                var have = World.AllHosts.Count(host => list.Has(host.Member) && host.StoredVoters?.Generation >= list.Generation);
                Hold(
                    have >= VoterSet.QuorumOf(list.Voters.Length),
                    $"change {result.Key} is answered while {have} of {list.Voters.Length} members have list {list.Generation} on their disks");
            }
        }
    }

    /// <summary>Rule 3 of docs/design/membership.md: once any member has applied the end, the next voter set may expire leases.</summary>
    public override void RoundConfirmed(MemberProcess coordinator, long generation, long startedAt) => Hold(
        startedAt <= _endedAt.GetValueOrDefault(generation, long.MaxValue),
        $"{coordinator.Host.Member} confirms renewals that it received after the end of voter set {generation}");

    public override void Finish() => Hold(_changes.Count == 0, $"nobody hears what became of {string.Join(", ", _changes.Keys)}");
}
