using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// No two processes hold one election's leadership at the same instant of true time. A process starts to act only when a leadership begins
/// or a lease is extended, so checking those instants is sufficient.
/// </summary>
internal sealed class OneLeaderCheck(World world) : Check(world, "one leader")
{
    public override void Began(MemberProcess process, string election, long term) => Verify(process, election, term);

    public override void Extended(MemberProcess process)
    {
        foreach (var (election, term) in process.Leaderships.Terms)
        {
            Verify(process, election, term);
        }
    }

    private void Verify(MemberProcess process, string election, long term)
    {
        foreach (var other in World.Processes)
        {
            if (other == process || !other.Leaderships.IsHeld(election, out var otherTerm) || !process.Leaderships.IsLeaseValid)
            {
                continue;
            }

            if (!World.Settings.DriftIsTolerated)
            {
                World.Coverage.Mark("two leaders, with clocks beyond the bound");
                continue;
            }

            Require(
                false,
                $"{process.Leaderships.Session} acts on {election} in term {term} while {other.Leaderships.Session} acts in term {otherTerm}");
        }

        Require(true, $"");
    }
}
