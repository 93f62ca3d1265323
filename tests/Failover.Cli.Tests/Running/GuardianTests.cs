using System.Diagnostics;
using System.Globalization;
using Failover.Cli.Running;
using Failover.Leases;
using Failover.Sessions;

namespace Failover.Cli.Tests.Running;

/// <summary>A real guardian process, with deadlines that the test sets.</summary>
public sealed class GuardianTests
{
    private static readonly Deadlines Never = new(long.MaxValue / 2, long.MaxValue / 2);

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(3_000, 125)]
    [InlineData(124, 62)]
    [InlineData(10, 5)]
    [InlineData(1, 2)]
    [InlineData(-1, 125)]
    public void Deadlines_are_sent_more_often_shortly_before_the_stop(int untilStopMs, int expectedMs) => Assert.Equal(
        TimeSpan.FromMilliseconds(expectedMs), Deadlines.UpdateDelay(TimeSpan.FromMilliseconds(untilStopMs), TimeSpan.FromMilliseconds(125)));

    [Fact]
    public async Task A_stop_that_the_guardian_began_is_distinguished_from_an_exit_of_the_program()
    {
        using var log = new LogRecorder();
        var options = new RunOptions
        {
            Election = "jobs",
            Command = [.. ToolProcess.Worker, "idle"],
            Grace = TimeSpan.Zero,
            GuardianCommand = [.. ToolProcess.Cli, Guardian.Command],
        };
        using var guardian = new GuardianProcess(
            options, Timing.Default with { Lease = TimeSpan.FromMinutes(1), SafetyMargin = TimeSpan.FromMinutes(1) }, "n1", log);
        await guardian.PrepareAsync(Cancelled);

        // The stop is due once the program runs. The wrapper then learns of it, and ends the grace period.
        var stopped = await guardian.RunAsync(
            1, isStopping => isStopping ? new(0, Now()) : log.Of(6000).Any() ? Never with { StopAt = 0 } : Never, Cancelled).SoonAsync();
        var running = guardian.RunAsync(2, _ => Never, Cancelled);
        var started = await log.WaitForAsync(6000, "term 2");
        using var program = Process.GetProcessById(int.Parse(started.Split(' ')[^4], CultureInfo.InvariantCulture));
        program.Kill();

        Assert.True(stopped.WasStopped);
        Assert.False((await running.SoonAsync()).WasStopped);
    }

    private static long Now() => BootTimeProvider.Instance.GetTimestamp();
}
