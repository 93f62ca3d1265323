using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>The faults of the safety test, while keys change and operators send random commands.</summary>
internal sealed class RandomEpisode(
    Application application, Operators operators, FaultInjector faults, KeyChurn churn, Random random)
{
    private const int Steps = 16;

    public Task<bool> RunAsync() => RunAsync(churn.ChangeOneKey);

    /// <summary>In addition, the key sources misbehave, and services are slow to stop.</summary>
    public Task<bool> RunWithApplicationFaultsAsync(KeySourceEpisodes sources)
    {
        application.SlowDownStops();
        return RunAsync(() =>
        {
            churn.ChangeOneKey();
            sources.ChangeOneFault();
        });
    }

    private async Task<bool> RunAsync(Action changeApplication)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(150));
        var commands = SendCommandsAsync(new Random(random.Next()), timer);
        for (var step = 0; step < Steps; step++)
        {
            changeApplication();
            await faults.InjectAsync(1);
        }

        timer.Dispose();
        await faults.HealAsync();
        await commands;
        return true;
    }

    /// <summary>Has a dedicated generator, because the number of commands depends on timing and must not change the faults.</summary>
    private async Task SendCommandsAsync(Random choices, PeriodicTimer timer)
    {
        // Approvals of one drain must meet, so the operators keep to one member.
        var drained = choices.Pick(RandomCluster.Names);
        while (await timer.WaitForNextTickAsync())
        {
            var elections = application.Status?.Elections.Where(election => Workload.Of(election.Name) is not null).ToArray();
            if (elections is [_, ..])
            {
                var requested = elections.Where(election => election.Request is not null).DefaultIfEmpty(elections[0]).ToArray();
                await SendOneAsync(choices, choices.Pick(elections), choices.Pick(requested), drained);
            }
        }
    }

    private Task SendOneAsync(Random choices, ElectionStatus any, ElectionStatus requested, string drained)
    {
        var actor = choices.Pick(Operators.Names);
        return choices.Next(18) switch
        {
            0 or 1 or 2 => operators.ApproveAsync(requested),
            3 or 4 => operators.RejectAsync(requested),
            5 => operators.PromoteAsync(requested, PickHost(requested)),
            6 => operators.HandOverAsync(any, PickHost(any)),
            7 => operators.SendAsync(note => new OperatorCommand.ResignLeader(any.Name, note)),
            8 => operators.SendAsync(note => new OperatorCommand.DeposeLeader(any.Name, Math.Max(1, any.Term), note)),
            9 => operators.SendAsync(note => new OperatorCommand.PauseElection(any.Name, null, note)),
            10 => operators.SendAsync(note => new OperatorCommand.SetPolicy(any.Name, any.Policy, note)),
            11 => operators.SendAsync(note => new OperatorCommand.DrainMember(choices.Pick(RandomCluster.Names), note)),
            12 => operators.SendAsync(note => new OperatorCommand.UndrainMember(drained, note)),
            13 or 14 or 15 => operators.DrainAsync(actor, drained),
            _ => operators.BalanceAsync(actor, choices.Next(1, 3)),
        };

        string PickHost(ElectionStatus election) => choices.Pick(application.HostsOf(Workload.Of(election.Name)!));
    }
}
