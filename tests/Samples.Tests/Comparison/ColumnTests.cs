using Comparison.Columns;
using Comparison.Faults;
using Comparison.Modes;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Samples.Tests.Comparison;

public sealed class ColumnTests
{
    [Fact]
    public async Task A_member_that_fails_to_start_ends_the_wait_with_its_error()
    {
        await using var column = new Column(
            new PromotionMode("broken", "Broken", "Its members refuse to start.", "--Failover:LeaseDuration=00:00:00.001"),
            new Workload(TasksPerSecond: 1, HashRounds: 1));

        var error = await Assert.ThrowsAsync<DispatchClusterException>(() => column.StartAsync(TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken));

        Assert.Matches("^n[123] exited unexpectedly with code ", error.Message);
        Assert.Contains("Failover:LeaseDuration", error.Message, StringComparison.Ordinal);
    }

    /// <summary>A user can end a fault as soon as one cluster shows it, which may be before it has begun in another.</summary>
    [CiFact]
    public async Task Killed_members_are_restarted_even_if_the_fault_ends_at_once()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var column = new Column(PromotionMode.Automatic, new Workload(TasksPerSecond: 1, HashRounds: 1));
        await column.StartAsync(TimeSpan.FromMinutes(2), cancellation);
        foreach (var (kind, killed) in new[] { (FaultKind.KillLeader, 1), (FaultKind.LoseMajority, 2), (FaultKind.RestartAll, 3) })
        {
            var before = column.Cluster.Names.Select(column.Cluster.Member).ToArray();

            await column.Faults.ApplyAsync(kind, TimeSpan.FromMinutes(5), endEarly: Task.CompletedTask, cancellation);

            Assert.Equal(killed, column.Cluster.Names.Select(column.Cluster.Member).Except(before).Count());
        }

        await Eventually.TrueAsync(
            () => column.Leader?.Instance is { } leader && leader == column.Instance(leader.Member) && column.State.IsHealthy,
            () => column.State.Problem);
    }

    [IdleFact]
    public Task A_leader_that_is_frozen_before_a_write_can_write_late() => FreezeTenTimesAsync(isInWrite: false);

    [IdleFact]
    public Task A_leader_that_is_frozen_in_a_write_can_block_its_successor() => FreezeTenTimesAsync(isInWrite: true);

    [LongFact]
    public async Task The_delayed_policy_promotes_after_its_delay_without_an_operator()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var column = new Column(PromotionMode.Delayed(seconds: 2), new Workload(TasksPerSecond: 1, HashRounds: 1));
        await column.StartAsync(TimeSpan.FromMinutes(2), cancellation);
        await Eventually.TrueAsync(() => column.Leader is not null);
        var old = column.Leader!.Instance;

        var replaced = Eventually.TrueAsync(() => column.Leader is { } leader && leader.Instance != old);
        await column.Faults.ApplyAsync(FaultKind.KillLeader, TimeSpan.FromMinutes(5), endEarly: replaced, cancellation);
        await replaced;

        var vacancy = column.Ledger.Vacancies(0, long.MaxValue).Last(vacancy => vacancy.Before.Instance == old);
        Assert.True(vacancy is { ByAnother: true, Seconds: >= 2 }, $"{vacancy}");
    }

    /// <summary>How often a freeze has its effect depends on the machine's speed, so the count is only printed, as a benchmark.</summary>
    private static async Task FreezeTenTimesAsync(bool isInWrite)
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var column = new Column(PromotionMode.Automatic, new Workload(TasksPerSecond: 20, HashRounds: 2_000));
        await column.StartAsync(TimeSpan.FromMinutes(2), cancellation);
        await column.SetFenceAsync(isOn: isInWrite, cancellation);
        column.StartWork();
        List<bool> runs = [];
        while (runs.Count < 10)
        {
            var (done, late) = (column.Done, column.Counter.LateWrites.Accepted);
            await Eventually.TrueAsync(() => column.Done > done + 5 && column.Leader is not null && column.State.IsHealthy);
            var old = column.Leader!;

            await column.Faults.ApplyAsync(isInWrite ? FaultKind.HangWriting : FaultKind.HangLeader, TimeSpan.FromSeconds(5), cancellation);

            var (resumed, vacancy) = (BootClock.NowNanoseconds, column.Ledger.Vacancies(old.Began, long.MaxValue)[^1]);
            var progress = column.Work.DoneBetween(vacancy.Until, resumed);
            await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, cancellation);
            runs.Add(vacancy.ByAnother && (isInWrite ? progress == 0 : column.Counter.LateWrites.Accepted > late));
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"Freezes with the intended effect: {runs.Count(run => run)} of {runs.Count}");
        Assert.Contains(true, runs);
    }
}
