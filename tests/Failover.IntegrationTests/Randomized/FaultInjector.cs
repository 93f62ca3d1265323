namespace Failover.IntegrationTests.Randomized;

/// <summary>Injects random faults, handovers and membership changes, from all of which the cluster must recover by itself.</summary>
internal sealed class FaultInjector(RandomCluster cluster, Random random, Journal journal)
{
    private readonly List<Task> _commands = [];

    /// <summary>One server is permanently farther away in most scenarios. That is not a fault, so it is never healed.</summary>
    private readonly (string Member, TimeSpan Latency) _distant =
        (random.Pick(RandomCluster.Servers), TimeSpan.FromMilliseconds(random.Pick([0, 10, 25])));

    public async Task InjectAsync(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            await cluster.StopFailedAsync();
            HandOver();
            await InjectOneAsync();
            await Task.Delay(random.Milliseconds(0, 500), TimeProvider.System);
        }
    }

    /// <summary>
    /// Cuts and heals the links between servers faster than elections complete. Some campaigns succeed and some stop halfway, and no later
    /// fault hides what they leave behind.
    /// </summary>
    public async Task FlapLinksAsync()
    {
        var changes = random.Next(20, 60);
        journal.Step($"change random links between servers {changes} times");
        for (var change = 0; change < changes; change++)
        {
            var (one, other) = (random.Pick(RandomCluster.Servers), random.Pick(RandomCluster.Servers));
            var (isCut, coordinator) = (random.Next(2) == 0, cluster.Coordinator ?? one);
            one = random.Next(2) == 0 ? coordinator : one;
            journal.Log(isCut ? $"== cut the direction from {one} to {other}" : $"== heal the link between {one} and {other}");
            (isCut ? cluster.Network.Cut : (Action<string, string>)cluster.Network.Heal)(one, other);
            await Task.Delay(random.Milliseconds(0, 50), TimeProvider.System);
        }
    }

    /// <summary>Ends all network and disk faults, and waits for the commands in flight.</summary>
    public async Task HealAsync()
    {
        Heal();
        await Task.WhenAll(_commands);
        _commands.Clear();
    }

    /// <summary>Requests a handover, which raises a term and adds log entries.</summary>
    public void HandOver() => Send(new OperatorCommand.HandOverLeadership(random.Pick(RandomCluster.Elections), null, cluster.NextNote()));

    private async Task InjectOneAsync()
    {
        // Always draw the same values, so that the rest of the schedule does not depend on the state of the cluster.
        var (any, other, server) = (random.Pick(RandomCluster.Names), random.Pick(RandomCluster.Names), random.Pick(RandomCluster.Servers));
        var (delay, write) = (random.Milliseconds(20, 400), random.Pick(FaultyDisk.Writes));
        var target = random.Next(3) == 0 ? cluster.Coordinator ?? any : any;
        switch (random.Next(20))
        {
            case 0 or 1:
                journal.Step($"crash {target}");
                await cluster.CrashAsync(target);
                break;
            case 2:
                journal.Step($"stop and restart {target}");
                await cluster.StopAsync(target);
                await cluster.StartAsync(target);
                break;
            case 3 or 4:
                journal.Step("start all members that are down");
                await cluster.StartMissingAsync();
                break;
            case 5:
                journal.Step($"isolate {target}");
                cluster.Network.BlackHole(target);
                break;
            case 6:
                journal.Step($"partition {target} from {server}");
                cluster.Network.Partition(target, server);
                break;
            case 7:
                journal.Step($"cut the direction from {target} to {other}");
                cluster.Network.Cut(target, other);
                break;
            case 8:
                journal.Step($"delay everything from {target} by {delay.TotalMilliseconds} ms");
                RandomCluster.Names.Where(name => name != target).ToList().ForEach(name => cluster.Network.SetLatency(target, name, delay));
                break;
            case 9 or 10:
                await PauseAsync(cluster.Coordinator ?? target, delay);
                break;
            case 11:
                journal.Step($"delay the writes of {target} by {delay.TotalMilliseconds} ms");
                cluster.Find(target)?.Disk.Delay = delay;
                break;
            case 12:
                journal.Step($"fail the writes of {target} at {write}");
                cluster.Find(target)?.Disk.FailsAt = write;
                break;
            case 13 or 14 or 15 or 16:
                ChangeMembership(server);
                break;
            default:
                Heal();
                break;
        }
    }

    /// <summary>A pause of about one election timeout makes votes and responses arrive late.</summary>
    private async Task PauseAsync(string member, TimeSpan duration)
    {
        journal.Step($"pause the traffic of {member} for {duration.TotalMilliseconds} ms");
        cluster.Network.Pause(member);
        await Task.Delay(duration, TimeProvider.System);
        cluster.Network.Resume(member);
    }

    private void ChangeMembership(string server)
    {
        var (voters, note) = (cluster.Voters, cluster.NextNote());
        var down = voters.FirstOrDefault(voter => cluster.Find(voter) is null);
        OperatorCommand command = voters.Contains(server) ? new OperatorCommand.RemoveMember(server, note)
            : down is null ? new OperatorCommand.AddMember(server, note)
            : new OperatorCommand.ReplaceMember(down, server, note);
        journal.Step($"{command.GetType().Name} {server} ({note.Key}; voters {string.Join(", ", voters)})");
        Send(command);
    }

    private void Send(OperatorCommand command)
    {
        if (cluster.Running.FirstOrDefault(member => member.Operations.Status.HasSession) is { } member)
        {
            _commands.Add(cluster.ExecuteAsync(member, command));
        }
    }

    private void Heal()
    {
        journal.Step($"heal the network and the disks ({_distant.Member} stays {_distant.Latency.TotalMilliseconds} ms away)");
        cluster.Network.Heal();
        foreach (var from in RandomCluster.Names)
        {
            cluster.Network.Resume(from);
            cluster.Find(from)?.Disk.Repair();
            foreach (var to in RandomCluster.Names.Where(to => to != from))
            {
                cluster.Network.SetLatency(from, to, from == _distant.Member || to == _distant.Member ? _distant.Latency : TimeSpan.Zero);
            }
        }
    }
}
