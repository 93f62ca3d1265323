using System.Diagnostics;

namespace Failover.Cli.Tests.Running;

/// <summary>A failover of <c>failover run</c> with a program that runs on every platform.</summary>
[Collection(nameof(RunChaosTests))]
public sealed class PortableRunTests
{
    [Fact]
    public async Task A_handover_and_a_killed_wrapper_end_the_whole_program_before_its_successor_starts()
    {
        await using var cluster = new RunCluster(ToolProcess.Worker);
        var first = await cluster.StartAsync(["alpha", "bravo"], "--grace=1s");

        await cluster.OperateAsync("hand-over", "--yes");
        var second = await cluster.NextRunAsync();
        cluster[second.Member].Kill();
        var third = await cluster.NextRunAsync();

        Assert.NotEqual(first.Member, second.Member);
        Assert.Equal(first.Member, third.Member);
        cluster.AssertNoOverlap();
    }

    [Theory]
    [InlineData("resign")]
    [InlineData("stop")]
    public async Task A_program_that_ends_is_recorded_as_a_failed_service_with_its_error(string onExit)
    {
        await using var cluster = new RunCluster(ToolProcess.Worker);
        var run = await cluster.StartAsync(["alpha"], $"--on-exit={onExit}", "--grace=1s", RunCluster.LongLease);

        using var program = Process.GetProcessById(run.Child);
        program.Kill();

        string? vacated = null;
        await Eventually.TrueAsync("the term did not end", async () =>
        {
            var tool = new Tool();
            await tool.RunAsync("audit", "export", "--server", cluster.Url);
            vacated = Array.Find(tool.Out.Text.Split('\n'), line => line.Contains("\"vacated\"", StringComparison.Ordinal));
            return vacated is not null;
        });
        Assert.Contains("\"cause\":\"ServiceFailed\"", vacated, StringComparison.Ordinal);
        Assert.Matches("The program (was ended by signal 9|exited with code)", vacated);
    }
}
