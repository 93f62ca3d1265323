using System.Diagnostics;
using Failover.Transport;

namespace Failover.Tests.Transport;

/// <summary>Echoes session frames over loopback TCP. It also serves as a benchmark, so it prints the round-trip time.</summary>
public sealed class SessionLatencyTests
{
    [LongFact]
    public async Task Every_frame_of_a_long_exchange_returns_intact()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        var b = await cluster.StartAsync("b");
        var (outbound, accepted) = await a.OpenSessionAsync("b", b);
        var echo = EchoAsync(accepted);
        var random = new Random(1);
        var times = new List<TimeSpan>();

        await using var answers = outbound.ReadAllAsync(TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        for (var i = 0; i < 6_000; i++)
        {
            var frame = new byte[100];
            random.NextBytes(frame);
            var start = Stopwatch.GetTimestamp();
            Assert.True(outbound.TrySend(frame));
            Assert.True(await answers.MoveNextAsync());
            times.Add(Stopwatch.GetElapsedTime(start));
            Assert.Equal(frame, answers.Current.ToArray());
        }

        await outbound.DisposeAsync();
        await echo.SoonAsync();
        var sorted = times.Skip(1_000).Order().ToList();
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"Round trip of 100 bytes: median {sorted[2_500].TotalMicroseconds:f0} us, p99 {sorted[4_950].TotalMicroseconds:f0} us.");
    }

    private static async Task EchoAsync(IFrameChannel channel)
    {
        await foreach (var frame in channel.ReadAllAsync(TestContext.Current.CancellationToken))
        {
            channel.TrySend(frame);
        }
    }
}
