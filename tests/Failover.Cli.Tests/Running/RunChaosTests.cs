using System.Text.Json;
using Failover.Testing;

namespace Failover.Cli.Tests.Running;

/// <summary>
/// Faults of the wrapper, the guardian, the program and its descendants. Tests in which a lease expires depend on the guardian running
/// within the safety margin, so they belong to the long run.
/// </summary>
[CollectionDefinition(nameof(RunChaosTests), DisableParallelization = true)]
[Collection(nameof(RunChaosTests))]
public sealed class RunChaosTests : IAsyncDisposable
{
    private static readonly string[] Two = ["alpha", "bravo"];

    private readonly RunCluster _cluster;

    public RunChaosTests()
    {
        Requires.Linux("flock and timeout");
        _cluster = new();
    }

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task Crashes_and_planned_stops_end_the_whole_program_before_its_successor_starts()
    {
        var run = await _cluster.StartAsync(Two, RunCluster.LongLease, "--grace", "5m");
        foreach (var victim in new Func<ProgramRun, int>[] { run => run.Child, run => run.Grandchild, run => run.Guardian })
        {
            Signals.Send(victim(run), Signals.Kill);
            run = await SuccessorOfAsync(run);
        }

        // The shell dies of SIGTERM immediately, and its child still gets the time to finish.
        Signals.Send(_cluster[run.Member].Id, Signals.Terminate);
        var last = await SuccessorOfAsync(run);
        Assert.Contains($"finished {run.Term}", _cluster.Journal);
        Assert.Equal(0, await _cluster.ExitCodeAsync(run.Member));

        _cluster[last.Member].Kill();
        await _cluster.WaitUntilIdleAsync();
        _cluster.AssertNoOverlap();
    }

    [Fact]
    public async Task The_whole_program_ends_if_the_wrapper_and_the_guardian_die_together()
    {
        var run = await _cluster.StartAsync(["alpha"], RunCluster.LongLease);

        // Frozen first, so that neither can react to the other's death.
        int[] both = [_cluster[run.Member].Id, run.Guardian];
        Array.ForEach(both, id => Signals.Send(id, Signals.Stop));
        Array.ForEach(both, id => Signals.Send(id, Signals.Kill));

        await _cluster.WaitUntilIdleAsync();
        Assert.DoesNotContain($"finished {run.Term}", _cluster.Journal);
    }

    [Fact]
    public async Task The_whole_program_ends_if_a_supervisor_kills_the_process_tree()
    {
        var run = await _cluster.StartAsync(["alpha"], RunCluster.LongLease);

        // If the program ends during the walk, its children leave the tree and the supervisor misses them.
        Signals.Send(_cluster[run.Member].Id, Signals.Stop);
        Signals.Send(run.Guardian, Signals.Stop);
        Signals.Send(run.Child, Signals.Kill);
        _cluster[run.Member].Kill(entireProcessTree: true);

        await _cluster.WaitUntilIdleAsync();
        Assert.DoesNotContain($"finished {run.Term}", _cluster.Journal);
    }

    [LongFact]
    public async Task A_killed_wrapper_is_replaced_only_after_its_lease_even_if_its_guardian_is_slow()
    {
        var run = await _cluster.StartAsync(Two);

        // Crash detection ignores a process that has only just started.
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Cancelled);
        Signals.Send(run.Guardian, Signals.Stop);
        _cluster[run.Member].Kill();
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Cancelled);
        Signals.Send(run.Guardian, Signals.Continue);

        await SuccessorOfAsync(run);
    }

    [LongFact]
    public async Task The_guardian_stops_the_program_of_a_frozen_wrapper()
    {
        var run = await _cluster.StartAsync(Two);
        Signals.Send(_cluster[run.Member].Id, Signals.Stop);
        var next = await SuccessorOfAsync(run);
        Assert.Contains($"finished {run.Term}", _cluster.Journal);

        Signals.Send(_cluster[run.Member].Id, Signals.Continue);
        await _cluster.WaitForCandidatesAsync(2);
        _cluster.IgnoreSigterm();
        Signals.Send(_cluster[next.Member].Id, Signals.Stop);
        var stubborn = await SuccessorOfAsync(next);

        Signals.Send(_cluster[next.Member].Id, Signals.Continue);
        Array.ForEach([_cluster[stubborn.Member].Id, stubborn.Child, stubborn.Grandchild], id => Signals.Send(id, Signals.Stop));
        await SuccessorOfAsync(stubborn);
    }

    [LongFact]
    public async Task A_partitioned_wrapper_kills_its_program_in_time_even_if_the_guardian_is_frozen()
    {
        _cluster.IgnoreSigterm();
        var run = await _cluster.StartAsync(Two);
        _cluster.Proxy.Partition(run.Member);
        run = await SuccessorOfAsync(run);

        _cluster.Proxy.Partition(null);
        await _cluster.WaitForCandidatesAsync(2);
        _cluster.Proxy.Partition(run.Member);
        Signals.Send(run.Guardian, Signals.Stop);
        await SuccessorOfAsync(run);
    }

    [LongFact]
    public async Task After_a_healed_partition_the_new_session_waits_for_the_program()
    {
        _cluster.IgnoreSigterm();
        var run = await _cluster.StartAsync(Two, "--Failover:LeaseDuration=00:00:09", "--Failover:LeaseSafetyMargin=00:00:04");

        _cluster.Proxy.Partition(run.Member);
        await _cluster.WaitForLogAsync(run.Member, eventId: 1001);
        _cluster.Proxy.Partition(null);

        await SuccessorOfAsync(run);
    }

    [LongFact]
    public async Task After_a_forced_promotion_the_new_session_waits_for_the_program()
    {
        _cluster.IgnoreSigterm();
        var run = await _cluster.StartAsync(Two, "--grace", "5m");

        await _cluster.OperateAsync("promote", RunCluster.Election, OtherThan(run), "--force", "--reason", "test", "--yes");

        Assert.Equal(OtherThan(run), (await SuccessorOfAsync(run)).Member);
    }

    [LongFact]
    public async Task The_only_voter_waits_for_its_previous_lease_after_a_restart()
    {
        using var port = new ReservedPort();
        string[] options = [$"--members=alpha=127.0.0.1:{port.Number}", "--data=alpha", "--Failover:LeaseDuration=00:00:08"];
        _cluster.Start("alpha", options);
        var run = await _cluster.NextRunAsync();

        Signals.Send(run.Guardian, Signals.Stop);
        _cluster["alpha"].Kill();
        _cluster.Start("alpha", options);
        await Task.Delay(TimeSpan.FromSeconds(6), TimeProvider.System, Cancelled);
        Signals.Send(run.Guardian, Signals.Continue);

        await SuccessorOfAsync(run);
    }

    [LongFact]
    public async Task A_frozen_guardian_is_replaced()
    {
        var run = await _cluster.StartAsync(["alpha"], "--on-exit", "restart");

        Signals.Send(run.Guardian, Signals.Stop);
        var restarted = await _cluster.NextRunAsync();

        Assert.Equal(run.Term, restarted.Term);
        Assert.NotEqual(run.Guardian, restarted.Guardian);
        _cluster.AssertNoOverlap();
    }

    [LongFact]
    public async Task Handovers_drains_and_signals_end_frozen_and_stubborn_programs()
    {
        var run = await _cluster.StartAsync(["alpha", "bravo", "charlie", "delta"], "--grace", "1s", RunCluster.LongLease);
        Array.ForEach([run.Child, run.Grandchild], id => Signals.Send(id, Signals.Stop));
        _cluster.IgnoreSigterm();
        await _cluster.OperateAsync("hand-over", "--yes");
        run = await SuccessorOfAsync(run);

        var drained = run.Member;
        await _cluster.OperateAsync("drain", drained, "--reason", "test", "--yes");
        run = await SuccessorOfAsync(run);

        foreach (var (member, signal) in new[] { (drained, Signals.Interrupt), (run.Member, Signals.Hangup) })
        {
            Signals.Send(_cluster[member].Id, signal);
            Assert.Equal(0, await _cluster.ExitCodeAsync(member));
        }

        await SuccessorOfAsync(run);
    }

    [LongFact]
    public async Task Three_voters_start_the_successor_after_an_approval()
    {
        using ReservedPort first = new(), second = new(), third = new();
        var members = $"--members=alpha=127.0.0.1:{first.Number},bravo=127.0.0.1:{second.Number},charlie=127.0.0.1:{third.Number}";
        foreach (var member in new[] { "alpha", "bravo", "charlie" })
        {
            string[] http = member == "alpha" ? ["--http", _cluster.Url, "--anonymous"] : [];
            string[] options = [members, "--data", member, "--policy=operator-approved", $"--advertise=http://{member}"];
            _cluster.Start(member, [.. options, RunCluster.LongLease, .. http]);
        }

        var run = await _cluster.NextRunAsync();
        await _cluster.WaitForCandidatesAsync(3);
        Signals.Send(run.Child, Signals.Kill);
        await _cluster.OperateAsync("wait", RunCluster.Election, "--for", "request");
        await _cluster.WaitUntilIdleAsync();
        await _cluster.OperateAsync("approve", "--yes");
        var next = await SuccessorOfAsync(run);

        await _cluster.OperateAsync("wait", RunCluster.Election);
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var leader = await client.GetFromJsonAsync<JsonElement>($"{_cluster.Url}/failover/elections/dispatcher/leader", Cancelled);
        Assert.Equal($"http://{next.Member}", leader.GetProperty("address").GetString());
        Assert.Equal(next.Term, leader.GetProperty("term").GetInt64());
    }

    private static string OtherThan(ProgramRun run) => Two.Single(member => member != run.Member);

    private async Task<ProgramRun> SuccessorOfAsync(ProgramRun run)
    {
        var next = await _cluster.NextRunAsync();
        Assert.True(next.Term > run.Term, $"Term {next.Term} followed term {run.Term}.");
        _cluster.AssertNoOverlap();
        return next;
    }
}
