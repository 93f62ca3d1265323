using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Episodes in which failures meet key changes. Each returns whether it reached its situation.</summary>
internal sealed class FaultEpisodes(
    RandomCluster cluster, Application application, Operators operators, Auditor auditor, Random random, Journal journal)
{
    private KeyStore Keys => application.Keys;

    private string[] NonVoters => [.. RandomCluster.Names.Except(cluster.Voters)];

    /// <summary>The non-voting members crash while each set and group has a reported vacancy. Keys are then deleted.</summary>
    public async Task<bool> FailAfterReportedVacancyAsync()
    {
        journal.Step("break a key of each group and a partition of each set");
        List<string> broken = [.. Workload.Groups.Select(group => group.ElectionOf(Keys.AddBroken(group)))];
        foreach (var set in Workload.All.Where(workload => workload.Kind == WorkloadKind.PartitionSet))
        {
            var partition = random.Pick(application.DeclaredBy(set));
            await operators.SendAsync(note => new OperatorCommand.PauseElection(partition, null, note));
            await operators.SendAsync(note => new OperatorCommand.ResignLeader(partition, note));
            broken.Add(partition);
        }

        if (!await Auditor.TryWaitAsync(() => broken.All(name => Find(name) is { Leader: null, Term: > 0 })))
        {
            return false;
        }

        await auditor.HoldAsync();
        var crashed = NonVoters;
        journal.Step($"crash {string.Join(", ", crashed)}");
        foreach (var member in crashed)
        {
            await cluster.CrashAsync(member);
        }

        var isReached = await WaitUntilSessionsCloseAsync(crashed);
        await auditor.HoldAsync();
        DeleteOneKeyPerGroup();
        return isReached;
    }

    /// <summary>Keys are deleted while the non-voting members are partitioned. Operators have paused some, or set their policy.</summary>
    public async Task<bool> LeaveWithoutSessionAsync()
    {
        var (paused, governed) = (random.Pick(Workload.Groups), random.Pick(Workload.Groups));
        var (pausedKey, governedKey) = (Keys.KeysOf(paused)[0], Keys.KeysOf(governed)[1]);
        var isKept = Find(governed.ElectionOf(governedKey)) is { } election
            && await operators.SendAsync(note => new OperatorCommand.SetPolicy(election.Name, election.Policy, note))
            && await operators.SendAsync(note => new OperatorCommand.PauseElection(paused.ElectionOf(pausedKey), null, note));
        var isolated = NonVoters;
        journal.Step($"isolate {string.Join(", ", isolated)}");
        foreach (var member in isolated)
        {
            cluster.Network.BlackHole(member);
        }

        var isClosed = await WaitUntilSessionsCloseAsync(isolated);
        Keys.Remove(paused, pausedKey);
        Keys.Remove(governed, governedKey);
        DeleteOneKeyPerGroup();
        return await WaitUntilKeysAreAppliedAsync() && isKept && isClosed;
    }

    /// <summary>A leader crashes under approval, and a request is rejected. Its keys are deleted, and all but one return.</summary>
    public async Task<bool> RejoinAfterRejectionAsync()
    {
        var served = application.FindServed();
        var keys = Workload.Groups.Where(group => group.Approvals > 0)
            .SelectMany(group => Keys.KeysOf(group), (group, key) => (Group: group, Key: key, Election: group.ElectionOf(key)))
            .ToLookup(one => served.GetValueOrDefault(one.Election));
        var leaders = RandomCluster.Names.Where(name => keys[name].Count() > 1 && (NonVoters.Contains(name) || cluster.Voters.Count > 2));
        if (leaders.ToArray() is not [_, ..] choices)
        {
            return false;
        }

        var leader = random.Pick(choices);
        var failed = keys[leader].ToArray();
        journal.Step($"crash {leader}");
        await cluster.CrashAsync(leader);
        var isRejected = await Auditor.TryWaitAsync(() => failed.All(one => Find(one.Election)?.Request is not null))
            && Find(failed[0].Election) is { } rejected
            && await operators.RejectAsync(rejected);
        journal.Step($"delete {string.Join(", ", failed.Select(one => one.Election))}");
        foreach (var (group, key, _) in failed)
        {
            Keys.Remove(group, key);
        }

        var hasLeft = await Auditor.TryWaitAsync(() => failed.All(one => Find(one.Election) is not { Candidates: [_, ..] }));

        // A key source retires a vacant key only after this time.
        await Task.Delay(2 * Application.NobodyLeadsFor, TimeProvider.System);
        journal.Step("declare them again, except the last");
        foreach (var (group, key, _) in failed[..^1])
        {
            Keys.Add(group, key);
        }

        // The crashed leader stays down until the cluster has chosen a successor, because its own return would need no approval.
        return await Auditor.TryWaitAsync(() => failed[..^1].All(one => HasSuccessor(Find(one.Election)))) && isRejected && hasLeft;

        static bool HasSuccessor(ElectionStatus? election) => election is { Leader: not null } or { Request.Candidate: not null };
    }

    /// <summary>The voters are partitioned from everything, and keys change meanwhile.</summary>
    public async Task<bool> LoseMajorityAsync()
    {
        var voters = cluster.Voters;
        journal.Step("isolate all voters");
        foreach (var voter in voters)
        {
            cluster.Network.BlackHole(voter);
        }

        // A single voter remains a majority.
        var isLost = voters.Count > 1 && await Auditor.TryWaitAsync(() => !application.Connected.Any());
        DeleteOneKeyPerGroup();
        await auditor.HoldAsync();
        return isLost;
    }

    /// <summary>A member runs with another partition count, while every election has a leader.</summary>
    public async Task<bool> RejectRegistrationAsync()
    {
        await RestartSpareAsync(isMisconfigured: true);
        await auditor.RestoreAsync();
        await auditor.HoldAsync();
        await auditor.CheckStatusAsync(Application.MisconfiguredSet);
        await auditor.AwaitNotificationAsync("registration-rejected", Application.MisconfiguredSet.Name);
        await RestartSpareAsync(isMisconfigured: false);
        return true;
    }

    private async Task RestartSpareAsync(bool isMisconfigured)
    {
        journal.Step($"restart {Application.Spare} with the {(isMisconfigured ? "wrong" : "right")} partition count");
        await cluster.StopAsync(Application.Spare);
        application.IsSpareMisconfigured = isMisconfigured;
        await cluster.StartAsync(Application.Spare);
    }

    private ElectionStatus? Find(string election) =>
        application.Connected.MaxBy(replica => replica.Operations.Status.Index)?.Operations.FindElection(election);

    private void DeleteOneKeyPerGroup()
    {
        foreach (var group in Workload.Groups)
        {
            var key = random.Pick([.. Keys.KeysOf(group).Where(key => !KeyStore.IsBroken(key))]);
            journal.Step($"delete {group.ElectionOf(key)}");
            Keys.Remove(group, key);
        }
    }

    private Task<bool> WaitUntilSessionsCloseAsync(string[] members) => Auditor.TryWaitAsync(
        () => application.Status?.Members.All(member => member.Session is null || !members.Contains(member.Name)) == true);

    /// <summary>A replica reads again only after it has applied its previous read.</summary>
    private Task<bool> WaitUntilKeysAreAppliedAsync()
    {
        var before = Workload.Groups
            .SelectMany(application.HostsOf, (group, member) => (Group: group, Member: member, Reads: Keys.CountReads(member, group)))
            .ToArray();
        return Auditor.TryWaitAsync(() => before.All(one => Keys.CountReads(one.Member, one.Group) >= one.Reads + 2));
    }
}
