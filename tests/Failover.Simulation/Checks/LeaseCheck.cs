using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>Rules 1 and 5: an expired lease is not extended, and a leadership begins only under a valid lease of its session.</summary>
internal sealed class LeaseCheck(World world) : Check(world, "lease")
{
    public override void Extending(MemberProcess process, SessionId session) =>
        Require(
            process.Leaderships.Session != session || process.Leaderships.IsLeaseValid,
            $"the lease of {session} is extended after it has lapsed");

    public override void Beginning(MemberProcess process, string election, long term) =>
        Require(
            process.Leaderships.IsLeaseValid && process.Leaderships.Session == process.Session.Id,
            $"{process.Session.Id} begins to lead {election} in term {term} without a lease");

    public override void LeaseEnded(MemberProcess process) =>
        Require(process.Leaderships.Terms.Count == 0, $"the session {process.Leaderships.Session} has ended, and its leaderships have not");
}
