using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;
using Failover.Testing;
using TaskDispatch.Records;

namespace Failover.Chaos.Faults;

/// <summary>
/// Makes one voter's disk hang, and hands the leadership to a member that depends on that disk. Tasks must be completed again while the
/// disk still hangs. The other members would show a leader even if it never started.
/// </summary>
internal sealed class HungDiskFault(Arena arena, Injection injection, IReadOnlyDictionary<string, DiskShim> shims)
{
    private const string Replica = "replica";

    /// <summary>More than the workers can have been assigned before the leader changed.</summary>
    private const int TasksToComplete = 60;

    private static TimeSpan Timeout => LoadAdjustedTimeout.Of(Arena.SettleBound);

    public async Task InjectAsync()
    {
        // A pause, a drain or an approval policy would also stop the work.
        if (await arena.Operators.SuspendAsync() is { } reason)
        {
            injection.Check(false, reason);
            return;
        }

        var (leader, coordinator) = await arena.RolesAsync();
        var follower = arena.Names.First(name => name != leader && name != coordinator);
        var (victim, role) = injection.Fault.Choose([(leader, "leader"), (coordinator, "coordinator"), (follower, "follower")]);
        injection.Begin($"{role} {victim}");
        if (injection.Fault.Kind == FaultKind.HungDiskUnderReplica)
        {
            await PromoteReplicaAsync(victim);
        }
        else
        {
            await PromoteVoterAsync(victim, leader);
        }
    }

    private async Task PromoteVoterAsync(string victim, string leader)
    {
        var term = arena.View.Newest?.Term;
        shims[victim].Set(DiskMode.Hung);
        await arena.TryHandOverAsync(leader, to: victim == leader ? null : victim);

        // The leader may stay if the victim was the coordinator, because its successor can reject the handover.
        await arena.WaitAsync(() => arena.View.HasEnded || arena.View.Newest?.Term > term, 2 * Arena.Lease);
        await CheckWorkAsync(expectedLeader: null);
        shims[victim].Heal();
    }

    private async Task PromoteReplicaAsync(string victim)
    {
        using var port = new ReservedPort();
        await using var replica = StartReplica(victim, port);
        injection.Check(await arena.WaitAsync(() => arena.View.Agrees(Replica, replica.Id), Timeout), "the replica did not join.");
        shims[victim].Set(DiskMode.Hung);

        // Repeated, because the replica may not be a candidate yet, and because the coordinator may change.
        var (began, timeout) = (TimeProvider.System.GetTimestamp(), Timeout);
        while (arena.View.Newest is { Member: not Replica } leader && TimeProvider.System.GetElapsedTime(began) < timeout)
        {
            await arena.TryHandOverAsync(leader.Member, to: Replica);
            await arena.WaitAsync(() => arena.View.Newest?.Member == Replica, Arena.Lease);
        }

        await CheckWorkAsync(expectedLeader: Replica);
        shims[victim].Heal();
        replica.Send(ProcessSignal.Terminate);
        await replica.Exited.WaitAsync(Timeout);
    }

    /// <summary>A non-voting member that knows only one address follows that voter.</summary>
    private MemberProcess StartReplica(string voter, ReservedPort port) => arena.Cluster.Start(
        voter,
        $"{Replica}.out",
        [
            .. arena.Cluster.Arguments(voter).Where(argument => !IsVoterSetting(argument)),
            $"--TaskDispatch:Member={Replica}",
            $"--TaskDispatch:Address=http://127.0.0.1:{port.Number}",
            $"--TaskDispatch:LogFile={Path.Combine(arena.Cluster.Directory, $"{Replica}-.clef")}",
            $"--Failover:Join={arena.Cluster.Place(voter).ClusterAddress}",
        ]);

    private static bool IsVoterSetting(string argument) =>
        argument.StartsWith("--Failover:Members:", StringComparison.Ordinal)
        || argument.StartsWith("--Failover:DataDirectory=", StringComparison.Ordinal);

    private async Task CheckWorkAsync(string? expectedLeader)
    {
        var since = BootClock.NowNanoseconds;
        var acts = await arena.WaitAsync(
            () => !arena.View.HasEnded
                && arena.View.LastAct is { } act
                && act.AtNanoseconds > since
                && (expectedLeader is null || act.Member == expectedLeader),
            Timeout);
        injection.Check(acts, $"{expectedLeader ?? "a leader"} did not act while the disk hung.");
        if (acts)
        {
            injection.Check(await AreTasksCompletedAsync(), "no tasks were completed while the disk hung.");
        }
    }

    private async Task<bool> AreTasksCompletedAsync()
    {
        var target = await CountDoneAsync() + TasksToComplete;
        var (began, timeout) = (TimeProvider.System.GetTimestamp(), Timeout);
        while (await CountDoneAsync() < target)
        {
            if (TimeProvider.System.GetElapsedTime(began) > timeout)
            {
                return false;
            }

            await arena.PassAsync(TimeSpan.FromMilliseconds(200));
        }

        return true;
    }

    private async Task<long> CountDoneAsync() => (await arena.Cluster.Store.CountAsync(CancellationToken.None)).Done;
}
