using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// Safety rule 8 and eligibility: a promoted member is a connected candidate that is not drained, quarantined, unhealthy or deposed.
/// </summary>
internal sealed class EligibilityCheck(World world) : Check(world, "eligibility")
{
    private readonly Dictionary<(SessionId Session, Guid? By), long> _confirmedAt = [];
    private readonly Dictionary<(string Election, string Member), long> _quarantinedUntil = [];

    public override void Extended(MemberProcess process) =>
        _confirmedAt[(process.Leaderships.Session!.Value, process.LastSender?.Id)] = World.Scheduler.Now;

    /// <summary>
    /// A proposed member must have had a confirmation within half a lease, or three quarters if it is the coordinator, allowing for drift.
    /// </summary>
    public override void Proposed(MemberProcess coordinator, IReadOnlyList<Command> commands)
    {
        foreach (var leader in commands.Select(CandidateOf).OfType<SessionId>())
        {
            var lease = World.Processes.FirstOrDefault(process => process.Session.Id == leader)?.Lease ?? World.Settings.Lease * 2;

            // The coordinator measures by its own clock.
            var isDrifting = World.Settings.DriftingHost is { } hostId && coordinator.Host.Member == WorldSettings.NameOf(hostId);
            var (own, others) = isDrifting ? (90, 60) : (80, 55);
            var limit = lease.Ticks / 10 * (leader.Member == coordinator.Host.Member ? own : others) / 100;
            var confirmedAt = _confirmedAt.GetValueOrDefault((leader, coordinator.Id), long.MinValue);
            Require(
                confirmedAt >= World.Scheduler.Now - limit || !World.Settings.DriftIsTolerated,
                $"{leader} is proposed as leader, and has not heard {coordinator.Host.Member} of late");
        }
    }

    public override void Applied(MemberProcess process, AppliedEntry applied)
    {
        if (!applied.IsFirst)
        {
            return;
        }

        foreach (var vacate in applied.Entry.Commands.OfType<Command.Vacate>().Where(vacate => vacate.QuarantineMs > 0))
        {
            if (applied.Result.Events.OfType<ClusterEvent.Vacated>()
                .FirstOrDefault(vacated => vacated.Election == vacate.Election && vacated.Term == vacate.Term) is { } ended)
            {
                // Counted by the coordinator's clock, which may be fast.
                _quarantinedUntil[(vacate.Election, ended.Leader.Member)] = World.Scheduler.Now + (vacate.QuarantineMs * 1_000L * 85 / 100);
            }
        }

        foreach (var vacated in applied.Result.Events.OfType<ClusterEvent.Vacated>())
        {
            if (applied.Before.Elections[vacated.Election].HandOver is { IsResignation: true } resignation)
            {
                _quarantinedUntil[(vacated.Election, vacated.Leader.Member)] =
                    World.Scheduler.Now + (resignation.QuarantineMs * 1_000L * 85 / 100);
            }
        }

        foreach (var promoted in applied.Result.Events.OfType<ClusterEvent.Promoted>())
        {
            Verify(applied, promoted);
        }
    }

    private void Verify(AppliedEntry applied, ClusterEvent.Promoted promoted)
    {
        var name = promoted.Leader.Member;
        var force =
            (applied.Before.Elections.GetValueOrDefault(promoted.Election)?.HandOver is { Force: true } handOver && handOver.Target == name)
            || applied.Effective.Any(command => command is Command.ApproveRequest { Force: true } or Command.PromoteByOperator { Force: true } && CandidateOf(command) == promoted.Leader);
        World.Coverage.Mark(force ? "promoted by force" : "promoted without force");
        // A condition that holds only in the earlier state was removed by this entry.
        Require(
            !(IsBarred(applied.Before, promoted, force) && IsBarred(applied.After, promoted, force)),
            $"{promoted.Leader} is promoted in {promoted.Election}: drained, unfit, deposed, or the election is paused");
        Require(applied.After.Elections[promoted.Election].Candidates.ContainsKey(name), $"{name} is no candidate of {promoted.Election}");
        Require(
            force || World.Scheduler.Now >= _quarantinedUntil.GetValueOrDefault((promoted.Election, name)),
            $"{name} is promoted in {promoted.Election} during its quarantine");
    }

    private static SessionId? CandidateOf(Command command) => command switch
    {
        Command.Promote c => c.Leader,
        Command.ApproveRequest c => c.Candidate,
        Command.PromoteByOperator c => c.Candidate,
        _ => null,
    };

    /// <summary>Force overrides only a drain and the member's health report.</summary>
    private static bool IsBarred(ClusterState state, ClusterEvent.Promoted promoted, bool force) =>
        (!force && state.Members.GetValueOrDefault(promoted.Leader.Member)?.Drained is not null)
        || state.Find(promoted.Leader) is not { Deposed: null } session
        || (!force && session.Unfit is not null)
        || state.Elections.GetValueOrDefault(promoted.Election)?.Pause is not null;
}
