using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Faults;

/// <summary>Submits operator commands, which may be based on stale state, repeated or late.</summary>
internal sealed class OperatorModel(World world)
{
    private static readonly string[] Operators = ["ann", "bob", "cyd"];
    private readonly List<OperatorCommand> _submitted = [];
    private readonly Dictionary<string, long> _vacantSince = [];
    private int _freshKeys;

    public void Command(Fault fault)
    {
        if (fault.Kind == FaultKind.RepeatCommand)
        {
            if (_submitted.Count > 0)
            {
                world.Coverage.Mark("operator command repeated");
                Submit(_submitted[fault.Detail % _submitted.Count], world.Hosts[fault.Host].Process);
            }

            return;
        }

        var delay = 0L;
        foreach (var command in ToCommands(fault))
        {
            _submitted.Add(command);
            world.Scheduler.After(delay, () => Submit(command, world.Hosts[fault.Host].Process));
            if (fault.Detail % 5 == 0)
            {
                // Retries the command through another member, as after a lost response.
                world.Scheduler.After(delay, () => Submit(command, world.Hosts[fault.Other].Process));
            }

            delay += fault.Detail % 3 == 0 ? 0 : fault.Detail * 1_000L;
        }
    }

    /// <summary>Undrains and resumes everything that the newest state shows as drained or paused.</summary>
    public void UndoCommands()
    {
        var process = Newest();
        foreach (var member in process.State.Members.Values.Where(member => member.Drained is not null))
        {
            Submit(new OperatorCommand.UndrainMember(member.Name, NewNote("ann")), process);
        }

        foreach (var election in process.State.Elections.Values.Where(election => election.Pause is not null))
        {
            Submit(new OperatorCommand.ResumeElection(election.Name, NewNote("ann")), process);
        }
    }

    /// <summary>
    /// Approves open requests, and intervenes if no candidate is proposed any more. Automatic decisions are left to the cluster.
    /// </summary>
    public void DecideOnVacancies()
    {
        var process = Newest();
        foreach (var election in process.State.Elections.Values.Where(election => election.Policy.Name != PromotionPolicy.AutomaticName))
        {
            if (!election.IsVacant || election.Pause is not null || election.Candidates.IsEmpty)
            {
                _vacantSince.Remove(election.Name);
                continue;
            }

            _vacantSince.TryAdd(election.Name, world.Scheduler.Now);
            var isLeftToWindow = election.Policy is { Name: PromotionPolicy.WithinLimitsName, WithinLabel: null }
                && election.PassedOver.Length == 0
                && !(election.Term == 0 && election.Policy.ApproveFirstLeader);
            if (election.Request is { Candidate: not null } request)
            {
                if (!isLeftToWindow)
                {
                    Approve(process, election, request);
                }
            }
            else if ((election.PassedOver.Length > 0 || election.Policy.Name == CustomPolicy.Name)
                && world.Scheduler.Now > _vacantSince[election.Name] + 1_500_000)
            {
                Intervene(process, election);
            }
        }
    }

    private static void Submit(OperatorCommand command, MemberProcess? process) => process?.Post(_ => process.Session.Submit(command));

    private static OperatorNote Note(string key, string actor) => new(actor, "the simulation asks for it", key, "password", "10.0.0.1");

    private OperatorNote NewNote(string actor) => Note($"back-{++_freshKeys}", actor);

    private MemberProcess Newest() =>
        world.Hosts.Select(host => host.Process).Where(process => process is not null).MaxBy(process => process!.State.Index)!;

    private void Approve(MemberProcess process, ElectionState election, PromotionRequest request)
    {
        // Operators who approved another candidate keep their approval, so others must approve this one.
        var given = request.Approvals.Count(approval => approval.Candidate == request.Candidate!.Value.Member);
        var others = Operators.Concat(["dan", "eve"]).Where(actor => request.Approvals.All(approval => approval.By.Actor != actor));
        foreach (var actor in others.Take(request.ApprovalsNeeded - given))
        {
            world.Coverage.Mark("request approved after the faults");
            Submit(new OperatorCommand.Approve(election.Name, request.Number, request.Revision, null, false, NewNote(actor)), process);
        }
    }

    /// <summary>Nothing happens automatically if all candidates were passed over, or if the custom policy waits.</summary>
    private void Intervene(MemberProcess process, ElectionState election)
    {
        var by = NewNote("bob");
        world.Coverage.Mark(
            election.Policy.Approvals == 1 ? "promoted where nobody was proposed" : "policy relaxed where nobody was proposed");
        Submit(
            election.Policy.Approvals == 1
                ? new OperatorCommand.PromoteMember(
                    election.Name, election.Term, election.Candidates.Keys.ElementAt(_freshKeys % election.Candidates.Count), false, by)
                : new OperatorCommand.SetPolicy(election.Name, PromotionPolicy.Automatic, by),
            process);
    }

    private IEnumerable<OperatorCommand> ToCommands(Fault fault)
    {
        var by = Note($"op-{fault.Id}", Operators[fault.Detail % 3]);
        var election = $"e{(fault.Detail % world.Settings.Elections) + 1}";
        var other = WorldSettings.NameOf(fault.Other);
        return fault.Kind switch
        {
            FaultKind.Approve => Approvals(fault),
            FaultKind.Reject => Rejection(fault, by),
            FaultKind.Promote =>
                [new OperatorCommand.PromoteMember(election, TermOf(election) - (fault.Detail % 7 == 0 ? 1 : 0), other, false, by)],
            FaultKind.PromoteByForce =>
                [new OperatorCommand.PromoteMember(election, TermOf(election) - (fault.Detail % 7 == 0 ? 1 : 0), other, true, by)],
            FaultKind.LetResign => [new OperatorCommand.ResignLeader(election, by)],
            FaultKind.SetPolicy => [new OperatorCommand.SetPolicy(election, WorldSettings.DrawPolicy(new Prng((ulong)fault.Detail)), by)],
            FaultKind.ResetPolicy => [new OperatorCommand.SetPolicy(
                election, WorldSettings.DrawPolicy(new Prng((ulong)fault.Detail)), by) { FollowsSettings = true }],
            FaultKind.HandOver => [new OperatorCommand.HandOverLeadership(election, null, HandOverBy(fault, election, by))],
            FaultKind.HandOverTo => [new OperatorCommand.HandOverLeadership(election, other, HandOverBy(fault, election, by))],
            FaultKind.Depose => [new OperatorCommand.DeposeLeader(election, TermOf(election) - (fault.Detail % 7 == 0 ? 1 : 0), by)],
            FaultKind.Drain => [new OperatorCommand.DrainMember(fault.Detail % 20 == 0 ? "nobody" : other, by)],
            FaultKind.Undrain => [new OperatorCommand.UndrainMember(other, by)],
            FaultKind.ChangeMembers => [ChangeMembers(fault, by)],
            FaultKind.PauseElection =>
                [new OperatorCommand.PauseElection(election, fault.Detail % 3 == 0 ? null : fault.Duration / 1_000, by)],
            _ => [new OperatorCommand.ResumeElection(election, by)],
        };
    }

    /// <summary>The application requests some handovers, and half of those under a custom policy, which they must not bypass.</summary>
    private OperatorNote HandOverBy(Fault fault, string election, OperatorNote by)
    {
        var isCustom = world.Hosts[fault.Host].Process?.State.Elections.GetValueOrDefault(election)?.Policy.Name == CustomPolicy.Name;
        var isApplication = isCustom ? fault.Detail % 2 == 0 : fault.Kind == FaultKind.HandOverTo && fault.Detail % 4 == 0;
        return isApplication ? by with { Method = OperatorNote.Application } : by;
    }

    /// <summary>The member's state may be stale. The coordinator rejects most changes that make no sense.</summary>
    private OperatorCommand.ChangeMember ChangeMembers(Fault fault, OperatorNote by)
    {
        var state = world.Hosts[fault.Host].Process?.State ?? ClusterState.Initial;
        string[] voters = [.. state.VotersOr([.. world.Hosts.Select(host => host.Member)])];
        string[] others = [.. world.AllHosts.Select(host => host.Member).Except(voters)];
        var dead = voters.FirstOrDefault(voter => world.AllHosts.Any(host => host.Member == voter && host.Process is null));
        if (dead is not null && others.Length > 0 && fault.Detail % 4 > 0)
        {
            return new OperatorCommand.ReplaceMember(dead, others[fault.Detail % others.Length], by);
        }

        var (inside, outside) =
            (voters[fault.Detail % voters.Length], others.Length == 0 ? "nobody" : others[fault.Detail % others.Length]);
        return (fault.Detail / 7 % 6) switch
        {
            0 or 1 => new OperatorCommand.AddMember(outside, by),
            2 or 3 => new OperatorCommand.RemoveMember(inside, by),
            4 => new OperatorCommand.ReplaceMember(inside, outside, by),
            _ => new OperatorCommand.MoveMember(inside, "elsewhere:1", by),
        };
    }

    /// <summary>One or two operators approve the request that one member shows. The second may be late, or be the same person.</summary>
    private IEnumerable<OperatorCommand> Approvals(Fault fault)
    {
        var (name, request, revision) = FindRequest(fault);
        var (candidate, force) = (fault.Detail % 11 < 3 ? WorldSettings.NameOf(fault.Other) : null, fault.Detail % 13 < 3);
        var method = fault.Detail % 17 == 0 ? OperatorNote.Application : "password";
        var first = Operators[fault.Detail % 3];
        yield return new OperatorCommand.Approve(
            name, request, revision, candidate, force, Note($"op-{fault.Id}", first) with { Method = method });
        if (fault.Detail % 2 == 0)
        {
            var second = fault.Detail % 7 < 2 ? first : Operators[(fault.Detail + 1) % 3];
            yield return new OperatorCommand.Approve(name, request, revision, candidate, force, Note($"op-{fault.Id}-2", second));
        }
    }

    private IEnumerable<OperatorCommand> Rejection(Fault fault, OperatorNote by)
    {
        var (name, request, revision) = FindRequest(fault);
        yield return new OperatorCommand.Reject(name, request, revision, by);
    }

    /// <summary>
    /// Returns the request that a member shows, sometimes at its previous revision, or invented numbers if it shows none.
    /// </summary>
    private (string Election, long Request, int Revision) FindRequest(Fault fault)
    {
        var state = world.Hosts[fault.Host].Process?.State ?? ClusterState.Initial;
        var found = state.Elections.Values.FirstOrDefault(election => election.Request is not null)?.Request;
        var late = fault.Detail % 19 == 0 ? 1 : 0;
        return found is null
            ? ($"e{(fault.Detail % world.Settings.Elections) + 1}", Math.Max(1, state.LastRequest), 1)
            : (found.Election, found.Number, found.Revision - late);
    }

    private long TermOf(string election) => world.Hosts.Max(host => host.Process?.State.Elections.GetValueOrDefault(election)?.Term ?? 0);
}
