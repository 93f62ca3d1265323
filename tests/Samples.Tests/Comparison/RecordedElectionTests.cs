using System.Text.Json;
using Comparison.Columns;
using Comparison.Modes;
using Comparison.Replaying;
using Failover.Testing;
using TaskDispatch.Records;

namespace Samples.Tests.Comparison;

/// <summary>Replays of real elections obey <see cref="ReplayRules"/>. Each line of the data file is an unusual one.</summary>
/// <remarks>The class runs alone, because its busy threads keep the processes of other tests from starting in time.</remarks>
[Collection<RunsAlone>]
public sealed class RecordedElectionTests
{
    private const string FileName = "elections.jsonl";

    private static readonly string[] Members = ["n1", "n2", "n3"];

    private static readonly string[] Recorded =
        File.ReadAllLines(Path.Combine(Repository.Root, "tests", "Samples.Tests", "Comparison", FileName));

    public static TheoryData<int> Lines() => [.. Enumerable.Range(1, Recorded.Length)];

    [Theory]
    [MemberData(nameof(Lines))]
    public void The_replay_of_an_unusual_election_obeys_the_rules(int line) =>
        Check(JsonSerializer.Deserialize<MemberEvent[]>(Recorded[line - 1])!);

    [Theory]
    [InlineData(2, "n2 and n1 asked for votes at once, with equal logs. Failover breaks such a tie by name. In textbook Raft")]
    [InlineData(7, "n3 and n1 asked for votes at once, with equal logs.")]
    [InlineData(3, "n1 was a candidate too, but the request of n3 reached it first.")]
    [InlineData(6, "n3 had asked for votes too, but its round failed.")]
    [InlineData(4, "Its turn came first")]
    public void The_last_step_gives_the_true_reason_for_the_victory(int line, string reason) => Assert.StartsWith(
        reason, Build(JsonSerializer.Deserialize<MemberEvent[]>(Recorded[line - 1])!)!.Frames[^1].Text, StringComparison.Ordinal);

    /// <summary>If <c>FAILOVER_TEST_RECORDINGS</c> names a directory, this also writes each election to a file there.</summary>
    [LongFact]
    public async Task The_replays_of_100_elections_obey_the_rules_on_an_idle_and_a_busy_machine()
    {
        await using var column = new Column(PromotionMode.Automatic, new Workload(TasksPerSecond: 1, HashRounds: 1));
        await column.StartAsync(TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken);
        List<MemberEvent[]> elections = [];
        while (elections.Count < 100)
        {
            var events = await ElectAsync(column, isKill: elections.Count % 5 == 0, isBusy: elections.Count % 2 == 0);
            if (Build(events) is not null)
            {
                elections.Add(events);
            }
        }

        if (Environment.GetEnvironmentVariable("FAILOVER_TEST_RECORDINGS") is { Length: > 0 } directory)
        {
            var lines = elections.Select(events => JsonSerializer.Serialize(events));
            await File.WriteAllLinesAsync(Path.Combine(directory, FileName), lines, TestContext.Current.CancellationToken);
        }

        foreach (var events in elections)
        {
            if (Record.Exception(() => Check(events)) is { } failure)
            {
                Assert.Fail($"{failure}\nTo reproduce, add this line to {FileName}:\n{JsonSerializer.Serialize(events)}");
            }
        }
    }

    private static Replay? Build(MemberEvent[] events) => ReplayBuilder.Build(Members, events, leaders: [], from: 0, long.MaxValue);

    private static void Check(MemberEvent[] events)
    {
        var replay = Build(events)!;

        ReplayRules.Check(replay, events);
        var winner = replay.Frames.Last(frame => frame.Phase == "Vote").Nodes.Single(node => node.Name == replay.Winner);
        Assert.NotNull(winner.Log);
        Assert.NotNull(winner.Timer);
    }

    /// <summary>Fails the coordinator, and returns the events from its own election to that of its successor, timed from now.</summary>
    private static async Task<MemberEvent[]> ElectAsync(Column column, bool isKill, bool isBusy)
    {
        await Eventually.TrueAsync(() => column.State.IsHealthy && column.State.Coordinator == Elected().Member);
        var (old, began) = (Elected(), BootClock.NowNanoseconds);
        using var load = new CancellationTokenSource();
        Thread[] spinners = [.. Enumerable.Range(0, isBusy ? 8 * Environment.ProcessorCount : 0).Select(_ => Spin(load.Token))];
        var process = column.Cluster.Member(old.Member);
        try
        {
            column.Note(old.Member, isKill ? "down" : "frozen");
            process.Send(isKill ? ProcessSignal.Kill : ProcessSignal.Stop);
            await Eventually.TrueAsync(() => Follows(step => step.RaftTerm > old.RaftTerm));
        }
        finally
        {
            await load.CancelAsync();
            Assert.All(spinners, spinner => spinner.Join());
        }

        var ended = BootClock.NowNanoseconds;
        if (isKill)
        {
            await process.Exited;
            column.Start(old.Member);
        }
        else
        {
            process.Send(ProcessSignal.Continue);
        }

        column.Note(old.Member, null);
        await Eventually.TrueAsync(() => Follows(step => step.Member == old.Member && step.RaftTerm > old.RaftTerm));
        if (isKill)
        {
            // The others can confirm this member's crash only after their connections to it have been open for half a second.
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
        }

        var events = column.Raft.Events.Where(step => step.At >= old.At && step.At <= ended);
        return [.. events.Select(step => step with { At = step.At - began })];

        MemberEvent Elected() => column.Raft.Events.Last(step => step.Step == RaftStep.Elected);

        bool Follows(Func<MemberEvent, bool> matches) =>
            column.Raft.Events.Any(step => step.Step == RaftStep.HeartbeatReceived && matches(step));
    }

    private static Thread Spin(CancellationToken stop)
    {
        var thread = new Thread(() =>
        {
            while (!stop.IsCancellationRequested)
            {
                Thread.SpinWait(1_000);
            }
        });
        thread.Start();
        return thread;
    }
}
