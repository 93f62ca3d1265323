using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Endpoints;
using TaskDispatch.Records;

namespace Demo.Faults;

/// <summary>Injects faults into real processes and measures the effect from the members' records.</summary>
internal sealed class FaultInjector(DispatchCluster cluster, Narrator narrator)
{
    // On a busy machine, just starting a process can take many seconds.
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    /// <summary>A leader without tasks writes nothing, so waiting for a write must not fail or take long.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(5);

    private readonly MemberFreezer _freezer = new(cluster);

    public async Task<FaultOutcome> KillLeaderAsync()
    {
        var leader = await LeaderAsync();
        var outcome = await ReplaceAsync("leader killed", leader, ProcessSignal.Kill, "is killed");
        await RestartAsync(leader.Member);
        return outcome;
    }

    public async Task<FaultOutcome> PauseLeaderAsync()
    {
        var leader = await LeaderAsync();
        var from = cluster.Records.Lines.Count;
        FaultOutcome outcome;
        var at = (await _freezer.FreezeBeforeWriteAsync(leader.Member, CancellationToken.None)).AtNanoseconds;
        try
        {
            narrator.Begin($"Leader {leader.Member} (term {leader.Term}) hangs just before a write");
            outcome = await SuccessorAsync("leader hung", leader, from, at);

            // The database learns the new term from the successor's first write.
            await cluster.Records.WaitForAsync(line => line.Kind == RecordKind.Act && line.Term == outcome.Term, from, WriteTimeout);
        }
        finally
        {
            await _freezer.ResumeAsync(leader.Member);
        }

        narrator.Say($"{leader.Member} resumes, unaware that it has been replaced.");
        if (await cluster.Records.WaitForAsync(line => line.Kind == RecordKind.Refused, from, WriteTimeout) is { } rejected)
        {
            narrator.Tell(at, [rejected]);
        }

        return outcome;
    }

    public async Task<FaultOutcome> StopLeaderAsync()
    {
        var leader = await LeaderAsync();
        var outcome = await ReplaceAsync("leader stopped gracefully", leader, ProcessSignal.Terminate, "is stopped and hands over");
        await RestartAsync(leader.Member);
        return outcome;
    }

    public async Task<FaultOutcome> KillCoordinatorAsync(bool restart = true)
    {
        const string Fault = "coordinator killed";
        var leader = await LeaderAsync();
        var coordinator = await CoordinatorOtherThanAsync(leader.Member);
        var from = cluster.Records.Lines.Count;
        var at = BootClock.NowNanoseconds;
        cluster.Member(coordinator).Send(ProcessSignal.Kill);
        narrator.Begin($"Coordinator {coordinator} is killed while {leader.Member} is the leader (term {leader.Term})");

        // Wait longer than a lease, so that a leader that depended on the dead coordinator would have stopped.
        await cluster.Records.WaitForAsync(line => Ends(leader, line), from, TimeSpan.FromSeconds(3));
        var outcome = new FaultOutcome(Fault, leader.Member, leader.Member, leader.Term!.Value, null);
        if (await StillLeadsAsync(leader, from))
        {
            narrator.Tell(at, cluster.Records.Lines.Skip(from));
            narrator.Say($"Raft elected a new coordinator, and {leader.Member} is still the leader.");
        }
        else
        {
            outcome = await SuccessorAsync(Fault, leader, from, at);
        }

        if (restart)
        {
            await RestartAsync(coordinator);
        }

        return outcome;
    }

    /// <summary>Restarts a member that has exited and waits until it has joined.</summary>
    public async Task RestartAsync(string member)
    {
        await cluster.EndAsync(member);
        var from = cluster.Records.Lines.Count;
        cluster.Start(member);
        _ = await cluster.Records.WaitForAsync(
            line => line.Member == member && line is { Kind: RecordKind.LeaderSeen, Leader: not null }, from, WaitTimeout)
            ?? throw new DispatchClusterException(
                $"{member} did not join within {WaitTimeout.TotalSeconds} s of its restart.{cluster.DescribeLastLines()}");
        narrator.Say($"{member} has restarted.");
    }

    /// <summary>Waits for the first leader after all members were started.</summary>
    /// <exception cref="DispatchClusterException">A member exited, or there was no leader for a minute.</exception>
    public Task<RecordLine> FirstLeaderAsync() => LeaderAsync(cluster.ThrowIfAnyExited);

    /// <summary>Returns the current leadership, waiting for one if necessary.</summary>
    /// <exception cref="DispatchClusterException">There was no leader for a minute.</exception>
    public Task<RecordLine> LeaderAsync() => LeaderAsync(() => { });

    private async Task<RecordLine> LeaderAsync(Action check)
    {
        var began = BootClock.NowNanoseconds;
        while (BootClock.NowNanoseconds - began < WaitTimeout.TotalNanoseconds)
        {
            check();
            cluster.Records.Read();
            if (cluster.Records.Leadership is { } leadership
                && !cluster.Records.Lines.Any(line => line.Kind == RecordKind.LeadershipEnded && line.Term == leadership.Term)
                && cluster.Running.Contains(leadership.Member))
            {
                return leadership;
            }

            await cluster.Records.WaitForAsync(
                line => line.Kind == RecordKind.LeadershipBegan, cluster.Records.Lines.Count, TimeSpan.FromSeconds(1));
        }

        throw new DispatchClusterException($"No leader was elected within {WaitTimeout.TotalSeconds} s.{cluster.DescribeLastLines()}");
    }

    private async Task<FaultOutcome> ReplaceAsync(string fault, RecordLine leader, ProcessSignal signal, string what)
    {
        var from = cluster.Records.Lines.Count;
        var at = BootClock.NowNanoseconds;
        cluster.Member(leader.Member).Send(signal);
        narrator.Begin($"Leader {leader.Member} (term {leader.Term}) {what}");
        return await SuccessorAsync(fault, leader, from, at);
    }

    private async Task<FaultOutcome> SuccessorAsync(string fault, RecordLine leader, int from, long at)
    {
        var next = await cluster.Records.WaitForAsync(
            line => line.Kind == RecordKind.LeadershipBegan && line.Term > leader.Term, from, WaitTimeout)
            ?? throw new DispatchClusterException(
                $"No leader was elected within {WaitTimeout.TotalSeconds} s of the fault: {fault}. " +
                $"The records are in {cluster.RecordDirectory}.{cluster.DescribeLastLines()}");
        var seen = cluster.Records.Lines.Skip(from).ToArray();
        narrator.Tell(at, seen);

        // After a graceful stop, the vacancy starts when the leader service ends. After a kill or a hang, it starts at the fault.
        var ended = seen.FirstOrDefault(line => line.Kind == RecordKind.LeadershipEnded && line.Term == leader.Term)?.AtNanoseconds ?? at;
        return new FaultOutcome(fault, leader.Member, next.Member, next.Term!.Value, Between(ended, next));
    }

    /// <summary>Waits until a majority confirms the leadership, which takes a coordinator, or the records show that it has ended.</summary>
    private async Task<bool> StillLeadsAsync(RecordLine leader, int from)
    {
        var began = BootClock.NowNanoseconds;
        while (await cluster.Records.WaitForAsync(line => Ends(leader, line), from, TimeSpan.FromMilliseconds(100)) is null
            && BootClock.NowNanoseconds - began < WaitTimeout.TotalNanoseconds)
        {
            try
            {
                using var response = await cluster.Http(leader.Member).PostAsync(new Uri("leadership/confirm", UriKind.Relative), null);
                if (response.IsSuccessStatusCode)
                {
                    return (await response.Content.ReadFromJsonAsync<LeadershipResponse>())?.Term == leader.Term;
                }
            }
            catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
            {
                // The confirmation timed out, so try again.
            }
        }

        return false;
    }

    private static bool Ends(RecordLine leader, RecordLine line) =>
        (line.Kind == RecordKind.LeadershipEnded && line.Term == leader.Term)
        || (line.Kind == RecordKind.LeadershipBegan && line.Term > leader.Term);

    private async Task<string> CoordinatorOtherThanAsync(string leader)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var began = BootClock.NowNanoseconds;
        while (BootClock.NowNanoseconds - began < WaitTimeout.TotalNanoseconds)
        {
            // A coordinator that is also the leader transfers the coordinator role after ten seconds.
            if (await cluster.FindCoordinatorAsync() is { } coordinator && coordinator != leader)
            {
                return coordinator;
            }

            await timer.WaitForNextTickAsync();
        }

        throw new DispatchClusterException(
            $"No member other than leader {leader} became coordinator within {WaitTimeout.TotalSeconds} s.{cluster.DescribeLastLines()}");
    }

    private static TimeSpan Between(long fromNanoseconds, RecordLine to) =>
        TimeSpan.FromMicroseconds((to.AtNanoseconds - fromNanoseconds) / 1e3);
}
