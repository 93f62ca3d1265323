namespace Failover.IntegrationTests.Randomized;

/// <summary>The documented procedures for lost data and lost majorities. Each starts from a converged cluster.</summary>
internal sealed class Procedures(RandomCluster cluster, FaultInjector faults, Random random, Journal journal)
{
    /// <summary>Long enough for a lease to expire and for another leader to start.</summary>
    private static readonly TimeSpan FailoverTime = TimeSpan.FromSeconds(3);

    private int _runs;

    /// <summary>Adds voters until there are three.</summary>
    public async Task GrowAsync()
    {
        var voters = cluster.Voters;
        foreach (var name in RandomCluster.Servers.Except(voters).Take(3 - voters.Count))
        {
            journal.Step($"AddMember {name}");
            await ExecuteAsync(new OperatorCommand.AddMember(name, cluster.NextNote()));
        }
    }

    public async Task RunOneAsync()
    {
        var voters = cluster.Voters;
        var first = random.Next(voters.Count);
        var (voter, another) = (voters[first], voters[(first + 1) % voters.Count]);
        (string Name, Func<Task> Run)[] procedures =
        [
            // The first member is special if the cluster grew from it: its settings list only itself.
            ("replaced disk", () => ReplaceDiskAsync(voters[0])),
            ("reinitialization", ReinitializeAsync),
            ("recovery alongside paused voters", () => RecoverAlongsideLiveVotersAsync(voter, voters)),
            ("two recoveries", () => RecoverAsync([voter, another], returning: [])),
            ("recovery with returning voters", () => RecoverAsync([voter], returning: [.. voters.Where(name => name != voter)])),
            ("recovery", () => RecoverAsync([voter], returning: [])),
            ("rejected recovery with uncommitted entries", () => RecoverDeposedCoordinatorAsync(cluster.Coordinator ?? voter)),
            ("recovery at another address", () => RecoverElsewhereAsync(voter)),
            ("restart of a removed voter after a recovery", () => RestartRemovedVoterAsync(another, survivor: voter)),
        ];

        // Consecutive seeds and rounds take the procedures in turn, so that a short run covers all of them.
        var (name, run) = procedures[(uint)(journal.Seed + (4 * _runs++)) % procedures.Length];
        await run();
        journal.Marks.Enqueue(name);
    }

    private async Task ReplaceDiskAsync(string voter)
    {
        journal.Step($"replace the disk of {voter}");
        await cluster.CrashAsync(voter);
        if (await ExecuteAsync(new OperatorCommand.ReplaceMember(voter, voter, cluster.NextNote())))
        {
            cluster.Wipe(voter);
            await cluster.StartAsync(voter, mayStop: true);
        }
    }

    private async Task ReinitializeAsync()
    {
        journal.Step("reinitialize all servers while the workers keep running");
        await CrashServersAsync();
        RandomCluster.Servers.ToList().ForEach(cluster.Wipe);
        cluster.RestoreInitialSettings();
    }

    /// <summary>An operator's mistake: the other voters accept connections, and are only slow to respond.</summary>
    private async Task RecoverAlongsideLiveVotersAsync(string survivor, IReadOnlyList<string> voters)
    {
        journal.Step($"try to recover {survivor} while the other voters are paused");
        await cluster.CrashAsync(survivor);
        voters.Where(name => name != survivor).ToList().ForEach(cluster.Network.Pause);
        await ExpectRejectionAsync(survivor);
    }

    /// <summary>The same mistake, on a member whose last entries the others have replaced.</summary>
    private async Task RecoverDeposedCoordinatorAsync(string coordinator)
    {
        journal.Step($"isolate {coordinator} with an uncommitted entry, crash it, and try to recover it");
        cluster.Network.BlackHole(coordinator);
        var command = cluster.ExecuteAsync(
            cluster.Find(coordinator)!, new OperatorCommand.HandOverLeadership(RandomCluster.Elections[0], null, cluster.NextNote()));
        await Task.Delay(random.Milliseconds(50, 300), TimeProvider.System);
        await cluster.CrashAsync(coordinator);
        await command;
        cluster.Network.Heal();
        await ExpectRejectionAsync(coordinator);
    }

    private async Task ExpectRejectionAsync(string survivor)
    {
        var before = DirectoryDigest.OfData(cluster.DataDirectory(survivor));
        if (await StartRecoveryAsync(survivor, mayStop: true))
        {
            journal.Report("recovery is rejected while another voter is alive", $"{survivor} recovered");
            await RejoinAsync(survivor);
        }
        else if (DirectoryDigest.OfData(cluster.DataDirectory(survivor)).Except(before).ToArray() is [_, ..] changed)
        {
            journal.Report("a rejected recovery changes nothing", string.Join('\n', changed));
        }
    }

    private async Task RecoverElsewhereAsync(string survivor)
    {
        journal.Step($"crash all servers and recover {survivor} at another address");
        await CrashServersAsync();
        cluster.Move(survivor);
        await StartRecoveryAsync(survivor, mayStop: false);
        await RejoinAsync(survivor);

        // A wrong address shows only when a second voter depends on it.
        await cluster.StartMissingAsync();
        await GrowAsync();
    }

    private async Task RestartRemovedVoterAsync(string removed, string survivor)
    {
        journal.Step($"remove {removed} and keep it running, recover {survivor}, and restart {removed}");
        await ExecuteAsync(new OperatorCommand.RemoveMember(removed, cluster.NextNote()));
        await Eventually.TrueAsync(() => cluster.Find(removed)!.State.Voters?.Contains(removed) == false);
        await CrashServersAsync(except: removed);
        await StartRecoveryAsync(survivor, mayStop: false);
        await Task.Delay(random.Milliseconds(0, 2_000), TimeProvider.System);
        await cluster.CrashAsync(removed);
        if (random.Next(2) == 0)
        {
            cluster.SwitchToJoin(removed);
        }

        await RejoinAsync(survivor, removed);
    }

    /// <param name="survivors">Recovered one after another; each but the last is then lost as well.</param>
    /// <param name="returning">Voters that come back with the abandoned history before the operator wipes them.</param>
    private async Task RecoverAsync(string[] survivors, string[] returning)
    {
        journal.Step($"isolate {survivors[0]}, so that it misses the last entries");
        cluster.Network.BlackHole(survivors[0]);
        faults.HandOver();
        await Task.Delay(random.Milliseconds(0, 1_000), TimeProvider.System);
        foreach (var survivor in survivors)
        {
            journal.Step($"crash all servers and recover {survivor}");
            await CrashServersAsync();
            cluster.Network.Heal();
            await StartRecoveryAsync(survivor, mayStop: false);
            await Task.Delay(FailoverTime, TimeProvider.System);
        }

        if (returning.Length > 0)
        {
            journal.Step($"{string.Join(", ", returning)} return with their old data while {survivors[^1]} is isolated");
            cluster.Network.BlackHole(survivors[^1]);
            foreach (var name in returning)
            {
                await cluster.StartAsync(name, mayStop: true);
            }

            await Task.Delay(FailoverTime, TimeProvider.System);
            journal.Step("heal the network");
            cluster.Network.Heal();
            await Task.Delay(FailoverTime, TimeProvider.System);
        }

        await RejoinAsync(survivors[^1]);
    }

    private async Task<bool> StartRecoveryAsync(string survivor, bool mayStop)
    {
        await File.WriteAllTextAsync(Path.Combine(cluster.DataDirectory(survivor), "recover"), "randomized test");
        return await cluster.StartAsync(survivor, mayStop);
    }

    private async Task RejoinAsync(params string[] kept)
    {
        journal.Step($"wipe all servers but {string.Join(" and ", kept)} and let them join");
        foreach (var name in RandomCluster.Servers.Except(kept))
        {
            await cluster.CrashAsync(name);
            cluster.Wipe(name);
            cluster.SwitchToJoin(name);
        }
    }

    private async Task CrashServersAsync(string? except = null)
    {
        foreach (var name in RandomCluster.Servers.Where(name => name != except))
        {
            await cluster.CrashAsync(name);
        }
    }

    /// <summary>Retries as an operator would: with the same key while the outcome is open, and with a new one after a rejection.</summary>
    private async Task<bool> ExecuteAsync(OperatorCommand command)
    {
        for (var attempt = 0; attempt < 20; attempt++)
        {
            switch (await cluster.ExecuteAsync(cluster.Running.Last(), command))
            {
                case OperatorOutcome.Done:
                    return true;
                case not (OperatorOutcome.Unknown or OperatorOutcome.Unavailable):
                    command = command with { By = cluster.NextNote() };
                    break;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System);
        }

        journal.Report("a valid membership change succeeds", $"{command} did not");
        return false;
    }
}
