using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// An election disappears only on an operator's command, in data format 3, and never while a process that is registered for it has a
/// session.
/// <see cref="TermsRiseCheck"/> covers the terms after it is created again.
/// </summary>
internal sealed class RemovalCheck(World world) : Check(world, "removal")
{
    private readonly Dictionary<string, SessionState> _sessions = [];
    private readonly HashSet<(string Election, Guid Process)> _registered = [];
    private readonly HashSet<string> _existing = [];
    private readonly HashSet<string> _removed = [];

    public override void Applied(MemberProcess process, AppliedEntry applied)
    {
        if (!applied.IsFirst)
        {
            return;
        }

        foreach (var command in applied.Effective)
        {
            Follow(command, applied);
        }

        Require(
            _existing.SetEquals(applied.After.Elections.Keys),
            $"the elections after entry {applied.Index} do not follow from the commands");
        foreach (var promoted in applied.Result.Events.OfType<ClusterEvent.Promoted>()
            .Where(promoted => _removed.Remove(promoted.Election)))
        {
            World.Coverage.Mark("led again after a removal");
        }
    }

    public override void Restored(MemberProcess process, ClusterState state) => Require(
        state.LastRemovedTerm == 0 || state.Format == DataFormat.WithRemovals,
        $"{process.Host.Member} read a removal in format {state.Format}");

    private void Follow(Command command, AppliedEntry applied)
    {
        switch (command)
        {
            case Command.OpenSession { Session: var session }:
                EndSession(session.Id.Member, applied.Before);
                _sessions[session.Id.Member] = session;
                break;
            case Command.CloseSession close:
                EndSession(close.Id.Member, applied.Before);
                break;
            case Command.Register registration:
                foreach (var election in registration.Enrolments.Select(item => item.Election))
                {
                    _existing.Add(election);
                    _registered.Add((election, _sessions[registration.Id.Member].Process));
                }

                break;
            case Command.Remove { Election: var name }:
                var live = _sessions.Values.FirstOrDefault(session => _registered.Contains((name, session.Process)));
                Require(live is null, $"{name} is removed while {live?.Id} is a candidate");
                Require(applied.After.Format == DataFormat.WithRemovals, $"{name} is removed in format {applied.After.Format}");
                _registered.RemoveWhere(registration => registration.Election == name);
                _existing.Remove(name);
                _removed.Add(name);
                break;
        }
    }

    /// <summary>A voter's registrations last as long as its process, but those of a non-voting member end with each session.</summary>
    private void EndSession(string member, ClusterState before)
    {
        // A membership change may have changed the member's role since the session opened.
        if (_sessions.Remove(member, out var ended) && (before.Find(ended.Id) ?? ended).IsNonVoter)
        {
            _registered.RemoveWhere(registration => registration.Process == ended.Process);
        }
    }
}
