using System.Collections.Concurrent;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>When a loop starts its rounds, what they receive, and when it stops.</summary>
public sealed class LoopRoundTests
{
    [Fact]
    public async Task Every_term_begins_with_a_round_and_each_round_has_a_new_instance()
    {
        await using var harness = LoopHarness.Create(interval: 3600);
        harness.Script.Body = (_, _) => Task.CompletedTask;

        harness.ElectWithLongLease(term: 1);
        await harness.AssertRoundAsync(term: 1);
        await harness.PassAsync(3600);
        await harness.AssertRoundAsync(term: 1);
        Assert.Empty(harness.Logs.Warnings);
        harness.ElectWithLongLease(term: 2);

        await harness.AssertRoundAsync(term: 2);
    }

    [Fact]
    public async Task The_interval_counts_from_start_to_start_and_missed_rounds_are_not_made_up()
    {
        await using var harness = LoopHarness.Create(interval: 10);
        var began = harness.Time.GetTimestamp();
        ConcurrentQueue<double> starts = [];
        double[] durations = [3, 35, 4];
        harness.Script.Body = (_, _) =>
        {
            starts.Enqueue(harness.Time.GetElapsedTime(began).TotalSeconds);
            return harness.AdvanceAsync(durations.ElementAtOrDefault(starts.Count - 1));
        };

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(7, 6);
        await harness.WaitForDelayAsync(10);

        Assert.Equal([0, 10, 45, 55], starts);
        Assert.Equal(1, harness.Script.MaxAtOnce);
    }

    [Fact]
    public async Task Rounds_and_retries_start_outside_the_thread_pool_without_the_ambient_values_of_earlier_rounds()
    {
        await using var harness = LoopHarness.Create(interval: 5);
        var ambient = new AsyncLocal<bool>();
        ConcurrentQueue<(bool IsOnPool, bool HasAmbientValue)> rounds = [];
        harness.Script.Creating = () =>
        {
            rounds.Enqueue((Thread.CurrentThread.IsThreadPoolThread, ambient.Value));
            ambient.Value = true;
        };
        harness.Script.Body = (_, _) => rounds.Count switch
        {
            1 => harness.AdvanceAsync(6),
            2 => throw new IOException(),
            _ => Task.CompletedTask,
        };

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 5);
        await harness.WaitForDelayAsync(5);

        Assert.Equal(Enumerable.Repeat((false, false), 4), rounds);
    }

    [Fact]
    public async Task A_release_waits_for_the_running_round_and_no_further_round_starts()
    {
        await using var harness = LoopHarness.Create(interval: 1);
        var mayEnd = new TaskCompletionSource();
        harness.Script.Body = (_, _) => mayEnd.Task;
        var leadership = harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);
        await harness.AdvanceAsync(5);

        harness.Orders.OnReleaseRequested(1, "handover");
        await leadership.Token.CancelledAsync();
        Assert.False(harness.Driver.HasCalls);
        mayEnd.SetResult();

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        await harness.AssertRoundAsync(term: 1);
        Assert.False(harness.Script.HasEvents);
    }

    [Fact]
    public async Task No_round_starts_between_a_resignation_and_the_request_to_release_the_term()
    {
        await using var harness = Harness.Create(failover => failover
            .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(5))
            .AddElection("other").AddLeaderLoop<ScriptedRound>("other", TimeSpan.FromSeconds(6)));
        harness.Script.Body = (_, _) => Task.CompletedTask;
        harness.ElectWithLongLease(term: 1);
        await harness.AssertRoundAsync(term: 1);
        await harness.WaitForDelayAsync(5);
        ((LeaderElection)harness.Registry.Get("other")).OnLeadershipBegan(7, harness.GrantLongLease());
        await harness.AssertRoundAsync(term: 7);
        var resigned = harness.Orders.ResignAsync("moving", TestContext.Current.CancellationToken);

        // The other election's round is due later, so it shows that this election's turn has passed.
        await harness.PassAsync(6);
        await harness.AssertRoundAsync(term: 7);
        harness.Orders.OnReleaseRequested(1, "moving");
        await resigned.SoonAsync();

        Assert.False(harness.Script.HasEvents);
        Assert.Empty(harness.Logs.Warnings);
    }

    [Fact]
    public async Task A_round_can_await_its_own_resignation()
    {
        await using var harness = LoopHarness.Create(interval: 0.001);
        harness.Script.Body = (leadership, lost) => leadership.GetLeaderElection().ResignAsync("moving", lost);

        harness.ElectWithLongLease(term: 1);
        Assert.Equal("resign orders 1 Resigned: moving", await harness.Driver.NextAsync());
        harness.Orders.OnReleaseRequested(1, "moving");

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Empty(harness.Logs.Warnings);
    }

    [Fact]
    public async Task A_cancellation_while_the_host_is_stopping_ends_the_loop_without_a_failure()
    {
        await using var harness = LoopHarness.Create(interval: 1);
        harness.Script.Body = (leadership, _) => ServiceScript.UntilLost(leadership, harness.Lifetime.ApplicationStopping);
        var held = harness.ElectWithLongLease(term: 1);

        harness.Lifetime.Signal();

        await held.ServicesEnded.SoonAsync();
        Assert.False(harness.Driver.HasCalls);
        Assert.Empty(harness.Logs.Warnings);
    }

    [Fact]
    public async Task An_exception_during_a_stop_is_logged_and_not_retried()
    {
        await using var harness = LoopHarness.Create(interval: 1);
        harness.Script.Body = async (_, lost) =>
        {
            await lost.CancelledAsync();
            throw new IOException("aborted");
        };
        harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);

        harness.Orders.OnReleaseRequested(1, "handover");

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.StartsWith("1203 Election orders: leader service ScriptedRound", Assert.Single(harness.Logs.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_key_and_partition_has_its_own_rounds_at_the_interval_of_its_registration()
    {
        await using var harness = Harness.Create(failover => failover
            .AddLeaderLoop<PartitionRound>("shards", TimeSpan.FromSeconds(5)).AddPartitionSet("shards", 2)
            .AddElectionGroup("tenant").AddLeaderLoop<KeyRound>("tenant", TimeSpan.FromSeconds(7)));
        await harness.Services.GetRequiredService<IElectionGroups>().JoinAsync("tenant", "acme", TestContext.Current.CancellationToken);

        ((LeaderElection)harness.Registry.Get("shards.1")).OnLeadershipBegan(3, harness.GrantLongLease());
        Assert.Equal("shards.1", await harness.Script.NextAsync());
        ((LeaderElection)harness.Registry.Get("tenant~acme")).OnLeadershipBegan(4, harness.GrantLongLease());
        Assert.Equal("acme in term 4", await harness.Script.NextAsync());
        await harness.WaitForDelayAsync(7);

        await harness.PassAsync(5);
        Assert.Equal("shards.1", await harness.Script.NextAsync());
        await harness.AdvanceAsync(2);
        Assert.Equal("acme in term 4", await harness.Script.NextAsync());
    }

    private sealed class PartitionRound(PartitionInfo partition, ServiceScript script) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost)
        {
            script.Note(partition.Election);
            return Task.CompletedTask;
        }
    }

    private sealed class KeyRound(ElectionKey key, Leadership injected, ServiceScript script) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost)
        {
            script.Note($"{key.Key} in term {injected.Term}");
            return Task.CompletedTask;
        }
    }
}
