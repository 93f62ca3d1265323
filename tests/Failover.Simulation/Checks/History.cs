using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>Passes every event to the checks, and records coverage.</summary>
internal sealed class History
{
    private readonly World _world;
    private readonly EntryCoverage _coverage;
    private readonly Dictionary<string, long> _last = [];

    public History(World world)
    {
        _world = world;
        _coverage = new EntryCoverage(world.Coverage);
        var approvals = new ApprovalCheck(world);
        Checks = world.Settings.Recovers
            ?
            [
                new OneLeaderCheck(world),
                new LeaseCheck(world),
                new TermsRiseCheck(world),
                new NoGhostCheck(world),
                new EventsCheck(world),
                new RecoveryCheck(world),
            ]
            : world.Settings.Removes || world.Settings.HasGroup
            ?
            [
                new OneLeaderCheck(world),
                new LeaseCheck(world),
                new TermsRiseCheck(world),
                new AgreementCheck(world),
                new AtMostOnceCheck(world),
                new NoGhostCheck(world),
                new EventsCheck(world),
                world.Settings.HasGroup ? new GroupCheck(world) : new RemovalCheck(world),
            ]
            :
            [
                approvals,
                new PolicyChangeCheck(world),
                new OneLeaderCheck(world),
                new LeaseCheck(world),
                new TermsRiseCheck(world),
                new AgreementCheck(world),
                new AtMostOnceCheck(world),
                new NothingLostCheck(world, approvals),
                new NoGhostCheck(world),
                new EventsCheck(world),
                new EligibilityCheck(world),
                new MembershipCheck(world),
                new ProgressCheck(world),
            ];
    }

    public IReadOnlyList<Check> Checks { get; }

    public void Applied(MemberProcess process, long index, LogEntry entry, ClusterState before, ApplyResult result)
    {
        var history = result.State.Origin ?? "";
        var applied = new AppliedEntry(index, entry, before, result, index > _last.GetValueOrDefault(history));
        if (applied.IsFirst)
        {
            _last[history] = index;
            _world.Trace.Mix(index);
            _world.Trace.Mix(_world.Scheduler.Now);
            _world.Trace.Line($"COMMITTED {index}: {entry.Commands}");
            foreach (var change in result.Events)
            {
                _world.Trace.Line($"    {change}");
            }

            _coverage.Count(applied);
        }

        foreach (var check in Checks)
        {
            check.Applied(process, applied);
        }
    }

    public void Restored(MemberProcess process, ClusterState state) => Notify(check => check.Restored(process, state));

    /// <summary>A member was recovered, which starts another history.</summary>
    public void Recovered(Host host, ClusterState state) => Notify(check => check.Recovered(host, state));

    public void Died(MemberProcess process) => Notify(check => check.Died(process));

    public void Sent(MemberProcess process, SessionMessage message) => Notify(check => check.Sent(process, message));

    public void Proposed(MemberProcess coordinator, IReadOnlyList<Command> commands) =>
        Notify(check => check.Proposed(coordinator, commands));

    public void RoundConfirmed(MemberProcess coordinator, long generation, long startedAt) =>
        Notify(check => check.RoundConfirmed(coordinator, generation, startedAt));

    public void Extending(MemberProcess process, SessionId session) => Notify(check => check.Extending(process, session));

    public void Extended(MemberProcess process) => Notify(check => check.Extended(process));

    public void LeaseEnded(MemberProcess process) => Notify(check => check.LeaseEnded(process));

    public void Beginning(MemberProcess process, string election, long term) => Notify(check => check.Beginning(process, election, term));

    public void Began(MemberProcess process, string election, long term)
    {
        _world.Trace.Mix(_world.Scheduler.Now);
        _world.Coverage.Mark("leadership began");
        Notify(check => check.Began(process, election, term));
    }

    public void Ending(MemberProcess process, string election, long term) => Notify(check => check.Ending(process, election, term));

    public void CommandCompleted(MemberProcess process, OperatorResult result) => Notify(check => check.CommandCompleted(process, result));

    public void PolicyEvaluated(PromotionContext context, PromotionVerdict verdict) =>
        Notify(check => check.PolicyEvaluated(context, verdict));

    public void LeaseConfirmed() => _world.Coverage.Mark("lease confirmed on request");

    public void Finish() => Notify(check => check.Finish());

    private void Notify(Action<Check> notify)
    {
        foreach (var check in Checks)
        {
            notify(check);
        }
    }
}
