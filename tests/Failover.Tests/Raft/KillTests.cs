using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;

namespace Failover.Tests.Raft;

/// <summary>All members run in a child process that is killed under load. Every acknowledged entry must survive.</summary>
public sealed class KillTests
{
    private const string PipeVariable = "FAILOVER_TEST_PIPE";
    private const string RootVariable = "FAILOVER_TEST_ROOT";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(25)]
    [InlineData(60)]
    [InlineData(110)]
    public async Task Acknowledged_entries_survive_a_kill_on_the_followers_alone(int acknowledged)
    {
        // The coordinator flushed before it committed. Starting the followers without it shows whether they flushed before they responded.
        await using var cluster = new RaftTestCluster(3);
        var (coordinator, last) = await RunAndKillAsync(cluster, acknowledged);

        foreach (var name in cluster.Names.Where(name => name != coordinator))
        {
            await cluster.StartAsync(name);
        }

        await cluster.ProposeAsync("end");
        foreach (var member in cluster.Running)
        {
            await member.Machine.Changed.UntilAsync(() => member.Machine.Entries.LastOrDefault() == "end", "has caught up");
            Assert.Equal(
                Enumerable.Range(0, last + 1).Select(number => $"e{number}"),
                member.Machine.Entries.Where(entry => entry != "end").Take(last + 1));
        }
    }

    [OptInFact(PipeVariable)]
    public async Task Child()
    {
        await using var pipe = new AnonymousPipeClientStream(PipeDirection.Out, Environment.GetEnvironmentVariable(PipeVariable)!);
        await using var writer = new StreamWriter(pipe) { AutoFlush = true };
        var cluster = new RaftTestCluster(Environment.GetEnvironmentVariable(RootVariable)!, size: 3);
        await cluster.StartAllAsync();
        for (var number = 0; ; number++)
        {
            await cluster.ProposeAsync($"e{number}");
            var coordinator = await cluster.CoordinatorAsync();
            await writer.WriteLineAsync($"{coordinator.Name} {number}");
        }
    }

    private static async Task<(string Coordinator, int Last)> RunAndKillAsync(RaftTestCluster cluster, int acknowledged)
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);
        var start = new ProcessStartInfo(Path.ChangeExtension(typeof(KillTests).Assembly.Location, OperatingSystem.IsWindows() ? "exe" : null), ["-method", $"{typeof(KillTests).FullName}.{nameof(Child)}"])
        {
            RedirectStandardOutput = true,
            Environment =
            {
                [PipeVariable] = pipe.GetClientHandleAsString(),
                [RootVariable] = cluster.Root,
            },
        };
        using var child = Process.Start(start)!;
        pipe.DisposeLocalCopyOfClientHandle();
        using var reader = new StreamReader(pipe);
        var line = "";
        while (await reader.ReadLineAsync(Token) is { } next)
        {
            line = next;
            if (!child.HasExited && int.Parse(next.Split(' ')[1], CultureInfo.InvariantCulture) >= acknowledged)
            {
                child.Kill();
            }
        }

        await child.WaitForExitAsync(Token);
        Assert.Contains(' ', line);
        return (line.Split(' ')[0], int.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture));
    }
}
