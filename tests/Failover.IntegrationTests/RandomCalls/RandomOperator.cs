using Failover.IntegrationTests.Randomized;
using static Failover.Operations.OperatorCommand;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Sends operator commands. Each must complete, but any outcome is acceptable.</summary>
internal sealed class RandomOperator(Plan plan, CallChecker calls, Journal journal)
{
    /// <summary>The coverage mark for an attempt to remove a key whose last leader has left it, but is still stopping.</summary>
    public const string RemovalDuringLeave = nameof(RemovalDuringLeave);

    private int _commands;

    /// <summary>Sends a random command through a host, which may be starting or have stopped.</summary>
    public Task OperateAsync(RandomHost host)
    {
        // This state is too brief for the removal of a random election to reach it.
        var leaving = host.Operations.Status.Elections.FirstOrDefault(election => election is { Leader: not null, Candidates: [] });
        if (leaving is not null && host.IsRunning && plan.Generates(Feature.Remove, oneIn: 2))
        {
            journal.Marks.Enqueue(RemovalDuringLeave);
            return SendAsync(host, new RemoveElection(leaving.Name, NextNote()));
        }

        var name = plan.OneIn(5) ? RandomHost.Single : new ElectionKey(RandomHost.Group, plan.Pick(plan.Keys)).Election;
        var term = host.Operations.FindElection(name)?.Term ?? 0;
        var member = plan.Pick(plan.Members);
        return plan.Choose(Feature.OperatorHandOver, Feature.Depose) switch
        {
            Feature.OperatorHandOver => SendAsync(host, new HandOverLeadership(name, plan.OneIn(2) ? null : member, NextNote())),
            Feature.OperatorResign => SendAsync(host, new ResignLeader(name, NextNote())),
            Feature.Remove => SendAsync(host, new RemoveElection(name, NextNote())),
            Feature.Promote => SendAsync(host, new PromoteMember(name, term, member, Force: false, NextNote())),
            Feature.Balance => calls.RunAsync(
                $"{host} Balance", () => host.Operations.BalanceAsync(NextNote()), error => error is FailoverException),
            Feature.Drain => SendAsync(host, new DrainMember(member, NextNote())),
            Feature.Pause => SendAsync(host, new PauseElection(name, plan.OneIn(2) ? null : 1000, NextNote())),
            Feature.Depose => SendAsync(host, new DeposeLeader(name, term, NextNote())),
            _ => RestoreAsync(host, maxCommands: 2),
        };
    }

    /// <summary>Ends drains and pauses, and approves the open requests.</summary>
    public Task RestoreAsync(RandomHost host, int maxCommands)
    {
        var status = host.Operations.Status;
        OperatorCommand[] commands =
        [
            .. status.Members.Where(one => one.Drained is not null).Select(one => new UndrainMember(one.Name, NextNote())),
            .. status.Elections.Where(one => one.Pause is not null).Select(one => new ResumeElection(one.Name, NextNote())),
            .. status.Elections.Where(one => one.Request?.Candidate is not null)
                .Select(one => new Approve(one.Name, one.Request!.Number, one.Request.Revision, null, Force: false, NextNote())),
        ];
        return Task.WhenAll(commands.Take(maxCommands).Select(command => SendAsync(host, command)));
    }

    private OperatorNote NextNote() => new("operator", "randomized test", $"command-{++_commands}");

    private Task SendAsync(RandomHost host, OperatorCommand command) => calls.RunAsync(
        $"{host} {command}", async () => journal.Log($"{command.By.Key}: {(await host.Operations.ExecuteAsync(command)).Message}"));
}
