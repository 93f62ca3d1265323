using Failover.Chaos.CommandLine;
using Failover.Chaos.Faults;

namespace Failover.Chaos;

/// <summary>A short run of the group <c>Disks</c> injects only some of its faults, so these cases select each victim by a seed.</summary>
public sealed class HungDiskTests(ITestOutputHelper output)
{
    [CiTheory]
    [InlineData("HungDisk", 2, "follower")]
    [InlineData("HungDisk", 4, "coordinator")]
    [InlineData("HungDisk", 1, "leader")]
    [InlineData("HungDiskUnderReplica", 2, "follower")]
    [InlineData("HungDiskUnderReplica", 4, "coordinator")]
    public async Task The_work_continues_while_one_disk_hangs(string fault, int seed, string role)
    {
        Assert.SkipWhen(DiskShim.SkipReason() is not null, DiskShim.SkipReason() ?? "");
        using var console = new StringWriter();

        var exitCode = await ChaosCommand.RunAsync(["--fault", fault, "--minutes", "0.001", "--seed", $"{seed}"], console, console);

        output.WriteLine(console.ToString());
        Assert.Equal(ExitCode.Success, exitCode);
        Assert.Contains($"{fault} ({role} n", console.ToString(), StringComparison.Ordinal);
    }
}
