using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>No two processes answer <c>IsHeld</c> for one election at the same instant of true time.</summary>
/// <remarks>Acting begins with a leadership or with an extended lease; looking at both instants misses nothing.</remarks>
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

            Require(false, $"{process.Leaderships.Session} acts on {election} in term {term} while {other.Leaderships.Session} acts in term {otherTerm}");
        }

        Require(true, $"");
    }
}
