using Failover.Raft;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Raft;

public sealed class DotNextLoggerTests
{
    [Fact]
    public async Task Warnings_and_errors_are_forwarded_once_and_routine_ones_not_at_all()
    {
        var (target, isLeading) = (new LogRecorder(), false);
        var logger = new DotNextLogger(target, () => isLeading, new FakeTimeProvider(), CancellationToken.None);

        Write(LogLevel.Information, 74002, null);
        Write(LogLevel.Warning, 74015, null);
        Write(LogLevel.Warning, 74044, null);
        Write(LogLevel.Critical, 74031, new OperationCanceledException());
        Write(LogLevel.Error, 0, new IOException("after the leadership"));
        isLeading = true;
        Write(LogLevel.Error, 0, new IOException("first"));
        Write(LogLevel.Error, 0, new IOException("repeated"));
        Write(LogLevel.Warning, 74025, null);

        Assert.EndsWith("(its event 0): text System.IO.IOException: first", await target.WaitForAsync(3101), StringComparison.Ordinal);
        Assert.EndsWith("(its event 74025): text", await target.WaitForAsync(3100), StringComparison.Ordinal);
        Assert.Equal(2, target.Entries.Count);

        void Write(LogLevel level, int id, Exception? error) => logger.Log(level, id, "text", error, (text, _) => text);
    }

    [Fact]
    public async Task An_error_inside_DotNext_reaches_the_log_of_the_member()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var coordinator = cluster.Member("m1");
        cluster.Network.Sending = (_, to, frame) =>
        {
            if (to == "m3" && ManualCluster.RequestIn(frame) is RaftRequest.Append { Entries.Count: > 0 })
            {
                throw new NotSupportedException("unforeseen");
            }
        };

        await coordinator.ProposeAsync("b");

        Assert.Contains("unforeseen", await coordinator.Logger.WaitForAsync(3101), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restarts_snapshots_and_failovers_forward_nothing()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3, entriesPerSnapshot: 10);
        List<RaftTestMember> members = [.. cluster.Running];
        for (var round = 0; round < 2; round++)
        {
            var stopped = (await cluster.CoordinatorAsync()).Name;
            await cluster.StopAsync(stopped);
            for (var number = 0; number < 25; number++)
            {
                await cluster.ProposeAsync($"{round} {number}");
            }

            members.Add(await cluster.StartAsync(stopped));
            await members[^1].Machine.UntilCountAsync(25 * (round + 1));
        }

        await cluster.StopAllAsync();
        Assert.DoesNotContain(members.SelectMany(member => member.Logger.Entries), logged => logged.Id is >= 3100 and <= 3102);
    }
}
