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
}
