using Failover.Raft;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Raft;

public sealed class IdleRoundsTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void The_heartbeat_threshold_is_in_the_range_that_DotNext_documents(int voters) =>
        Assert.True(new NodeConfiguration(voters).HeartbeatThreshold is > 0 and < 1);

    [Fact]
    public async Task An_idle_round_is_held_until_the_next_is_requested_or_the_interval_has_passed()
    {
        var (time, isIdle) = (new FakeTimeProvider(), false);
        var rounds = new IdleRounds(() => isIdle, time);
        Assert.True(rounds.HoldAsync(Token).IsCompleted);

        isIdle = true;
        var held = rounds.HoldAsync(Token);
        Assert.False(held.IsCompleted);
        rounds.Release();
        await held;

        var first = rounds.HoldAsync(Token);
        time.Advance(IdleRounds.Interval / 2);
        var second = rounds.HoldAsync(Token);
        Assert.False(first.IsCompleted);
        time.Advance(IdleRounds.Interval / 2);
        await Task.WhenAll(first, second);
    }

    /// <summary>Without being held there would be thousands. A busy machine can only lower the count.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_idle_coordinator_runs_few_rounds(bool isOneAbsent)
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        if (isOneAbsent)
        {
            await cluster.StopAsync("m3");
            await cluster.ProposeAsync("b");
        }

        var node = cluster.Member("m1").Log.Node;
        var began = TimeProvider.System.GetTimestamp();

        // Each call waits for the end of a whole round, and does not release one that is held.
        var rounds = 0;
        while (TimeProvider.System.GetElapsedTime(began) < IdleRounds.Interval)
        {
            await node.ForceReplicationAsync(Token);
            rounds++;
        }

        Assert.InRange(rounds, 1, 30);
    }
}
