using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Episodes in which key sources misbehave, or list many keys. Each returns whether it reached its situation.</summary>
internal sealed class KeySourceEpisodes(
    RandomCluster cluster, Application application, Operators operators, Auditor auditor, Random random, Journal journal)
{
    /// <summary>More than a notification lists.</summary>
    private const int ManyKeys = 130;

    /// <summary>Each group's source fails in another way on all replicas, and all replicas of one group restart meanwhile.</summary>
    public async Task<bool> FailAndRestartAsync()
    {
        SourceFault[] faults = [SourceFault.Throws, SourceFault.TimesOut, SourceFault.Hangs];
        random.Shuffle(faults);
        foreach (var (group, fault) in Workload.SourcedGroups.Zip(faults))
        {
            InjectEverywhere(group, fault);
        }

        await AwaitNotificationsAsync("key-source-failing");
        await auditor.HoldAsync();

        // An earlier episode may have made one of them a voter, and a replica that keeps running would keep its keys.
        foreach (var member in RandomCluster.Names.Except(Application.InitialVoters))
        {
            journal.Step($"crash and restart {member}");
            await cluster.CrashAsync(member);
            await cluster.StartAsync(member);
        }

        await auditor.CheckAdviceAsync();
        await auditor.HoldAsync();
        return application.Status?.Elections.Any(election => election.AwaitsKeySource) == true;
    }

    /// <summary>Every source returns an empty list, until all of its services have stopped.</summary>
    public async Task<bool> ReturnNothingAsync()
    {
        foreach (var group in Workload.SourcedGroups)
        {
            InjectEverywhere(group, SourceFault.ReturnsNothing);
        }

        await AwaitNotificationsAsync("key-list-empty");
        return await Auditor.TryWaitAsync(() => !application.FindServed().Keys.Select(Workload.Of).Intersect(Workload.SourcedGroups).Any());
    }

    /// <summary>One replica of each group keeps an old list, in which a deleted key remains and a new one is missing.</summary>
    public async Task<bool> DifferAsync()
    {
        List<string> added = [];
        foreach (var group in Workload.SourcedGroups)
        {
            Inject(random.Pick(application.HostsOf(group)), group, SourceFault.IsStale);
            application.Keys.Remove(group, random.Pick(application.Keys.KeysOf(group)));
            added.Add(group.ElectionOf(application.Keys.AddNew(group)));
        }

        var isServed = await Auditor.TryWaitAsync(() => added.TrueForAll(application.FindServed().ContainsKey));

        // The stale replica would retire the new key after this time, if it took it for an orphan.
        await Task.Delay(2 * Application.NobodyLeadsFor, TimeProvider.System);
        await auditor.HoldAsync();
        return isServed;
    }

    /// <summary>A group grows beyond what one notification lists, and all of its new keys lose their leaders together.</summary>
    public async Task<bool> VacateManyKeysAsync()
    {
        var group = random.Pick(Workload.SourcedGroups);
        journal.Step($"declare {ManyKeys} keys of {group.Name}, pause them, and let their leaders resign");
        var keys = Enumerable.Range(0, ManyKeys).Select(_ => application.Keys.AddNew(group)).ToArray();
        var elections = keys.Select(group.ElectionOf).ToArray();
        await auditor.RestoreAsync();
        await Task.WhenAll(elections.Select(name => operators.SendAsync(note => new OperatorCommand.PauseElection(name, null, note))));
        await Task.WhenAll(elections.Select(name => operators.SendAsync(note => new OperatorCommand.ResignLeader(name, note))));
        await auditor.HoldAsync();
        foreach (var key in keys)
        {
            application.Keys.Remove(group, key);
        }

        return auditor.HasTruncatedNotification;
    }

    /// <summary>Gives a random replica of a random group a random fault or, in one case of four, ends all faults.</summary>
    public void ChangeOneFault()
    {
        var group = random.Pick(Workload.SourcedGroups);
        var (member, fault) = (random.Pick(application.HostsOf(group)), random.Pick(Enum.GetValues<SourceFault>()));
        if (random.Next(4) == 0)
        {
            journal.Step("heal the key sources");
            application.Sources.Heal();
        }
        else
        {
            Inject(member, group, fault);
        }
    }

    private async Task AwaitNotificationsAsync(string problemEvent)
    {
        foreach (var group in Workload.SourcedGroups)
        {
            await auditor.AwaitNotificationAsync(problemEvent, group.AllKeys);
        }
    }

    private void InjectEverywhere(Workload group, SourceFault fault)
    {
        foreach (var member in application.HostsOf(group))
        {
            Inject(member, group, fault);
        }
    }

    private void Inject(string member, Workload group, SourceFault fault)
    {
        journal.Step($"the source of {group.Name} on {member}: {fault}");
        application.Sources.Inject(member, group, fault);
    }
}
