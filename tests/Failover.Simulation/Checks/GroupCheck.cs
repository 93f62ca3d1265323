using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>
/// An election of a group disappears if and only if its last running candidate left deliberately or a complete list lacks it, it has no
/// leader, and no operator's setting, rejection or request after a failure keeps it. A process leads only what it has joined.
/// <see cref="TermsRiseCheck"/> covers the terms of a key that returns.
/// </summary>
internal sealed class GroupCheck(World world) : Check(world, "groups")
{
    private readonly Dictionary<string, SessionState> _sessions = [];
    private readonly Dictionary<string, Ledger> _elections = [];
    private readonly HashSet<string> _retired = [];
    private readonly Dictionary<Guid, long> _diedAt = [];
    private readonly Dictionary<string, long> _firstCreatedAt = [];
    private readonly HashSet<(string Member, string Election)> _everRegistered = [];

    /// <summary>The data format that the commands so far have entered.</summary>
    private int _format = DataFormat.Initial;

    /// <summary>The index of the entry that is being followed.</summary>
    private long _index;

    public override void Died(MemberProcess process) => _diedAt[process.Id] = World.Scheduler.Now;

    public override void Proposed(MemberProcess coordinator, IReadOnlyList<Command> commands)
    {
        foreach (var (position, command) in commands.Index())
        {
            if (command is Command.LeaveElections leave)
            {
                CheckOthers(coordinator, StateAfter(coordinator, commands.Take(position)), leave);
            }
            else if (command is Command.Retire { Election: var name })
            {
                var election = StateAfter(coordinator, commands.Take(position)).Elections[name];
                Require(!HasRequestAfterFailure(election), $"{name} is retired, although a request followed the failure of its leader");
                Require(!HasRejection(election), $"{name} is retired, although an operator rejected its request");
            }
        }
    }

    public override void Sent(MemberProcess process, SessionMessage message)
    {
        foreach (var name in (message as SessionMessage.Leave)?.Elections ?? [])
        {
            var application = process.Application;
            Require(
                !application.Joined.Contains(name) && (application.LeftAtIndex.ContainsKey(name) || MayLeaveUnjoined(process, name)),
                $"{process.Host.Member} leaves {name} without its application's request");
        }
    }

    public override void Applied(MemberProcess process, AppliedEntry applied)
    {
        if (!applied.IsFirst)
        {
            return;
        }

        _index = applied.Index;
        foreach (var command in applied.Effective)
        {
            Follow(command);
        }

        Require(
            _elections.Keys.ToHashSet().SetEquals(applied.After.Elections.Keys.Where(IsInGroup)),
            $"the elections after entry {applied.Index} do not follow from the commands");
        foreach (var (name, ledger) in _elections)
        {
            var candidates = applied.After.Elections[name].Candidates.Keys;
            Require(candidates.ToHashSet().SetEquals(ledger.Candidates.Keys), $"the candidates of {name} do not follow from the commands");
            if (HasRunningCandidate(ledger))
            {
                ledger.LastClaimedAtIndex = _index;
            }
        }
    }

    public override void Beginning(MemberProcess process, string election, long term) => Require(
        !IsInGroup(election) || process.Application.Joined.Contains(election),
        $"{process.Host.Member} begins to lead {election}, which it has not joined");

    public override void Finish()
    {
        var state = World.Processes.MaxBy(process => process.State.Index)!.State;
        foreach (var (name, ledger) in _elections)
        {
            var awaitsOperator = HasRequestAfterFailure(state.Elections[name]) || HasRejection(state.Elections[name]);
            if (ledger.IsAbandoned && awaitsOperator)
            {
                World.Coverage.Mark("kept for an operator");
            }

            Require(
                !ledger.IsAbandoned || ledger.IsPaused || ledger.HasOverride || awaitsOperator,
                $"{name} still exists, although its last candidate left");
        }

        foreach (var process in World.AllHosts.Select(host => host.Process).OfType<MemberProcess>())
        {
            var (member, joined) = (process.Host.Member, process.Application.Joined);
            var registered = state.Elections.Values.Where(election => IsInGroup(election.Name)
                && election.Candidates.TryGetValue(member, out var candidate)
                && (candidate.Process == process.Id || process.Application.HasKeyList));
            Require(joined.SetEquals(registered.Select(election => election.Name)), $"the log disagrees with what {member} has joined");
            Require(process.Leaderships.Terms.Keys.Where(IsInGroup).All(joined.Contains), $"{member} still leads an election that it left");
            foreach (var name in joined)
            {
                Require(process.Session.IsSettled(name), $"the join of {name} by {member} never completes");
                Require(
                    state.Elections[name].Request is not null || World.Processes.Any(other => other.Leaderships.IsHeld(name, out _)),
                    $"{name} has no leader");
            }

            foreach (var (name, ledger) in _elections.Where(pair => !pair.Value.IsAbandoned && !HasRunningCandidate(pair.Value)))
            {
                Require(process.Application.CompleteSince is null, $"{name} is an orphan, although the complete list lacks it");
                Require(
                    process.Application.LeftAtIndex.GetValueOrDefault(name) <= ledger.LastClaimedAtIndex,
                    $"{member} left {name} when it had no running candidate, but the leave was lost");
            }
        }
    }

    private static bool IsInGroup(string election) => election.Contains('~', StringComparison.Ordinal);

    private static bool HasRequestAfterFailure(ElectionState election) =>
        election is { Request: not null, Cause: not (VacancyCause.FirstElection or VacancyCause.HandedOver or VacancyCause.Goodbye) };

    private static bool HasRejection(ElectionState election) => !election.PassedOver.IsEmpty;

    private static ClusterState StateAfter(MemberProcess coordinator, IEnumerable<Command> commands)
    {
        var entry = new LogEntry(coordinator.Host.Member, DateTimeOffset.UnixEpoch, [.. commands]);
        return StateMachine.Apply(coordinator.State, coordinator.State.Index + 1, raftTerm: 0, entry).State;
    }

    /// <summary>A candidate that died before the coordinator took office must not keep the election from disappearing.</summary>
    private void CheckOthers(MemberProcess coordinator, ClusterState state, Command.LeaveElections leave)
    {
        foreach (var name in leave.Elections)
        {
            var others = state.Elections[name].Candidates.Values.Where(other => other.Member != leave.Id.Member && state.IsLive(other));
            var lastDeath = others.Max(other => (long?)_diedAt.GetValueOrDefault(other.Process, long.MaxValue));
            Require(
                lastDeath is null || lastDeath >= coordinator.CoordinatesSince,
                $"{leave.Id.Member} leaves {name} to candidates that are dead, but still have a session");
        }
    }

    /// <summary>A key list leaves the keys of an earlier process at once, and a complete list leaves orphans after a delay.</summary>
    private bool MayLeaveUnjoined(MemberProcess process, string name)
    {
        if (process.Application.HasKeyList && _everRegistered.Contains((process.Host.Member, name)))
        {
            return true;
        }

        // Half of the delay leaves room for any clock drift.
        return process.Application.CompleteSince is { } since
            && World.Scheduler.Now - Math.Max(since, _firstCreatedAt[name]) >= WorldSettings.OrphanDelay.TotalMicroseconds / 2;
    }

    private bool HasRunningCandidate(Ledger ledger) =>
        ledger.Candidates.Any(candidate => _sessions.GetValueOrDefault(candidate.Key)?.Process == candidate.Value);

    private void Follow(Command command)
    {
        switch (command)
        {
            case Command.OpenSession { Session: var session }:
                EndSession(session.Id.Member);
                _sessions[session.Id.Member] = session;
                break;
            case Command.CloseSession close:
                EndSession(close.Id.Member);
                break;
            case Command.RaiseFormat raise:
                _format = raise.Format;
                break;
            case Command.Register join:
                foreach (var name in join.Enrolments.Select(item => item.Election).Where(IsInGroup))
                {
                    Require(_format == 4, $"{name} is joined in data format {_format}");
                    var ledger = _elections[name] = _elections.GetValueOrDefault(name) ?? new Ledger();
                    (ledger.Candidates[join.Id.Member], ledger.IsAbandoned) = (_sessions[join.Id.Member].Process, false);
                    ledger.LastClaimedAtIndex = _index;
                    _firstCreatedAt.TryAdd(name, World.Scheduler.Now);
                    _everRegistered.Add((join.Id.Member, name));
                }

                break;
            case Command.LeaveElections leave:
                foreach (var name in leave.Elections)
                {
                    Leave(_sessions[leave.Id.Member], name);
                }

                break;
            case Command.Retire { Election: var name }:
                Require(
                    _elections[name] is { IsAbandoned: true, Leader: null, IsPaused: false, HasOverride: false },
                    $"{name} disappears, but is {_elections[name]}");
                _elections.Remove(name);
                _retired.Add(name);
                break;
            case Command.Promote promote when _elections.TryGetValue(promote.Election, out var led):
                led.Leader = promote.Leader.Member;
                if (_retired.Remove(promote.Election))
                {
                    World.Coverage.Mark("led again after the last leave");
                }

                break;
            case Command.Vacate vacate when _elections.TryGetValue(vacate.Election, out var vacated):
                vacated.Leader = null;
                break;
            case Command.SetPause pause when _elections.TryGetValue(pause.Election, out var paused):
                paused.IsPaused = true;
                break;
            case Command.ClearPause resume when _elections.TryGetValue(resume.Election, out var resumed):
                resumed.IsPaused = false;
                break;
            case Command.ChangePolicy change when _elections.TryGetValue(change.Election, out var changed):
                changed.HasOverride = !change.FollowsSettings;
                break;
        }
    }

    private void Leave(SessionState session, string name)
    {
        if (_elections.TryGetValue(name, out var ledger)
            && ledger.Candidates.Remove(session.Id.Member)
            && !HasRunningCandidate(ledger))
        {
            World.Coverage.Mark(ledger.Candidates.Count > 0 ? "left while the other candidates were down" : "left by the last candidate");
            ledger.Candidates.Clear();
            ledger.IsAbandoned = true;
        }
    }

    private void EndSession(string member)
    {
        if (!_sessions.Remove(member, out var session))
        {
            return;
        }

        foreach (var ledger in _elections.Values)
        {
            ledger.Leader = ledger.Leader == member ? null : ledger.Leader;
            if (session.IsNonVoter)
            {
                ledger.Candidates.Remove(member);
            }
        }
    }

    /// <summary>An election as it follows from the effective commands, independently of the core.</summary>
    private sealed record Ledger
    {
        public Dictionary<string, Guid> Candidates { get; } = [];

        public string? Leader { get; set; }

        /// <summary>The last entry in or after which the election had a running candidate.</summary>
        public long LastClaimedAtIndex { get; set; }

        public bool IsAbandoned { get; set; }

        public bool IsPaused { get; set; }

        public bool HasOverride { get; set; }
    }
}
