using System.Collections.Concurrent;
using Failover.IntegrationTests.Processes;
using Failover.Testing;

namespace Failover.IntegrationTests.HostFaults;

/// <summary>A leadership ends while a real process can start no thread, or open no handle (docs/design/verification.md).</summary>
/// <remarks>
/// Most cases fill the thread pool in advance, because an abort of the runtime would otherwise satisfy the test without exercising
/// Failover.
/// </remarks>
[Collection<MemberProcesses>]
public sealed class ShortageTests : IAsyncDisposable
{
    private const int TerminatedExitCode = 134;

    /// <summary>How long a shortage lasts unless the expected step comes sooner. Two leases, so that a successor can start.</summary>
    private static readonly TimeSpan MaxShortage = TimeSpan.FromSeconds(6);

    private readonly TempDirectory _directory = new();
    private readonly ReservedPort[] _ports = [new(), new(), new()];
    private readonly ConcurrentQueue<string> _log = [];
    private readonly List<LimitedMember> _members = [];

    public enum Setup
    {
        /// <summary>Three voters, whose thread pools already have all their threads.</summary>
        Voters,

        /// <summary>One voter that never leads, and two non-voting members with such pools.</summary>
        NonVoters,

        /// <summary>Three voters whose pools may try to grow, in which case the runtime can abort.</summary>
        GrowingPools,
    }

    public static MatrixTheoryData<Shortage, Disruption, Setup> AllCases =>
        new(Enum.GetValues<Shortage>(), Enum.GetValues<Disruption>(), Enum.GetValues<Setup>());

    private LimitedMember? Leader => _members.FirstOrDefault(member => member.WorkingTerm is not null);

    [Fact]
    public Task A_leader_without_handles_stops_before_its_successor_starts() =>
        RunAsync(Shortage.Handles, Disruption.Handover, Setup.NonVoters);

    [LongTheory]
    [MemberData(nameof(AllCases))]
    public Task The_work_stops_and_the_member_recovers_or_exits(Shortage shortage, Disruption disruption, Setup setup) =>
        RunAsync(shortage, disruption, setup);

    [Fact]
    public Task A_process_with_a_stuck_service_terminates_without_threads() => TerminateAsync(Shortage.Threads);

    [LongFact]
    public Task A_process_with_a_stuck_service_terminates_without_handles() => TerminateAsync(Shortage.Handles);

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }

        foreach (var port in _ports)
        {
            port.Dispose();
        }

        _directory.Dispose();
    }

    /// <summary>Waits for a step that the shortage may prevent.</summary>
    private static Task HoldUntilAsync(Func<bool> condition)
    {
        var started = TimeProvider.System.GetTimestamp();
        return Eventually.TrueAsync(() => condition() || TimeProvider.System.GetElapsedTime(started) > MaxShortage);
    }

    private async Task RunAsync(Shortage shortage, Disruption disruption, Setup setup)
    {
        var leader = await StartAsync(setup);
        var term = leader.WorkingTerm;
        var standby = _members.Last(member => member != leader);
        var third = _members.First(member => member != leader);
        LimitedMember[] limited = disruption switch
        {
            Disruption.Crash => [standby],
            Disruption.Handover => [leader, standby],
            _ => [leader],
        };
        await Task.WhenAll(limited.Select(member => member.LimitAsync(shortage)));

        await DisruptAsync(disruption, leader, standby, third);
        await HoldUntilAsync(() => _members.Any(member => member.WorkingTerm > term));
        await Task.WhenAll(limited.Select(member => member.LiftLimitsAsync()));

        foreach (var member in limited)
        {
            await LetLeadAsync(member, term, third, limited);
        }

        var periods = _members.SelectMany(member => member.Periods).OrderBy(period => period.Term).ToArray();
        Assert.True(periods.Length >= 2, $"There was no change of leader to check.\n{Describe()}");
        foreach (var (earlier, later) in periods.Zip(periods.Skip(1)))
        {
            Assert.True(earlier.LastAt < later.StartedAt, $"{earlier} overlaps {later}\n{Describe()}");
        }
    }

    private async Task TerminateAsync(Shortage shortage)
    {
        var leader = await StartAsync(Setup.NonVoters, "--Stuck=true", "--Failover:Elections:work:StuckServiceAction=TerminateProcess");
        await leader.LimitAsync(shortage);

        _members[0].Process.Send(ProcessSignal.Stop);

        await UntilAsync(() => leader.Process.HasExited);
        await leader.Process.Exited.SoonAsync();
        Assert.Equal(TerminatedExitCode, leader.Process.ExitCode);

        // An abort has the same exit code, but prints its cause.
        Assert.DoesNotMatch("Out of memory|OutOfMemoryException|Unhandled exception|Process terminated", Describe());
    }

    private async Task<LimitedMember> StartAsync(Setup setup, params string[] settings)
    {
        Requires.Linux("the resource limits of a process");
        string[] names = ["a", "b", "c"];
        var voters = setup == Setup.NonVoters ? names[..1] : names;
        string[] common =
        [
            "--Failover:LeaseDuration=00:00:03",
            "--Failover:LeaseSafetyMargin=00:00:01",
            $"--Candidates={(setup == Setup.NonVoters ? 2 : 3)}",
            $"--FixedPool={setup != Setup.GrowingPools}",
            .. settings,
        ];
        foreach (var name in names)
        {
            string[] role = voters.Contains(name)
                ?
                [
                    $"--Failover:DataDirectory={_directory.PathOf(name)}",
                    $"--Failover:Candidate={setup != Setup.NonVoters}",
                    .. voters.Zip(_ports, (voter, port) => $"--Failover:Members:{voter}=127.0.0.1:{port.Number}"),
                ]
                : [$"--Failover:Join:0=127.0.0.1:{_ports[0].Number}"];
            _members.Add(new LimitedMember(name, [.. common, .. role], _log));
            await _members[^1].StartAsync();
        }

        LimitedMember? leader = null;
        await UntilAsync(() => _members.All(member => member.IsReady) && (leader = Leader) is not null);
        return leader!;
    }

    private static async Task DisruptAsync(Disruption disruption, LimitedMember leader, LimitedMember standby, LimitedMember third)
    {
        switch (disruption)
        {
            case Disruption.Crash:
                leader.Process.Send(ProcessSignal.Kill);
                break;
            case Disruption.Handover:
                await third.HandOverAsync(standby);
                break;
            case Disruption.LeaseExpiry:
                // Freezing the leader would keep it from cancelling its token, so the others are frozen instead.
                standby.Process.Send(ProcessSignal.Stop);
                third.Process.Send(ProcessSignal.Stop);
                await HoldUntilAsync(() => leader.WorkingTerm is null);
                standby.Process.Send(ProcessSignal.Continue);
                third.Process.Send(ProcessSignal.Continue);
                break;
        }
    }

    /// <summary>Hands over until the member leads, and restarts the members that exit, as a supervisor does.</summary>
    private async Task LetLeadAsync(LimitedMember member, long? afterTerm, LimitedMember caller, LimitedMember[] limited)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!(member.WorkingTerm > afterTerm))
        {
            Assert.True(TimeProvider.System.GetElapsedTime(started) < Eventually.Limit, $"{member.Name} never led again\n{Describe()}");
            foreach (var exited in limited.Where(each => each.Process.HasExited))
            {
                Assert.True(exited.Process.ExitCode != 0, $"{exited.Name} failed silently\n{Describe()}");
                TestContext.Current.TestOutputHelper?.WriteLine($"{exited.Name} exited with code {exited.Process.ExitCode}\n{Describe()}");
                await exited.StartAsync();
            }

            await caller.HandOverAsync(member);
            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }

    private Task UntilAsync(Func<bool> condition) => Eventually.TrueAsync(condition, Describe);

    private string Describe() => string.Join('\n', _log.TakeLast(100));
}
