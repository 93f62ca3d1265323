using System.Collections.Concurrent;
using System.Globalization;
using Failover.Testing;
using TaskDispatch.Cluster;
using TaskDispatch.Records;

namespace Failover.IntegrationTests.Processes;

/// <summary>One process at a time holds a data directory.</summary>
[Collection<MemberProcesses>]
public sealed class DataDirectoryTests
{
    [Fact]
    public async Task A_second_process_reports_the_directory_and_the_process_that_holds_it()
    {
        await using var cluster = new DispatchCluster(1);
        await cluster.Store.InitializeAsync(CancellationToken.None);
        cluster.StartAll();
        Assert.NotNull(await cluster.Records.WaitForAsync(line => line.Kind == RecordKind.LeadershipBegan, 0, TimeSpan.FromSeconds(60)));

        var directory = Path.Combine(cluster.Directory, "n1");
        var (exitCode, text) = await RunSecondAsync(cluster, directory);

        Assert.NotEqual(0, exitCode);
        Assert.Contains(directory, text, StringComparison.Ordinal);
        Assert.Contains(cluster.Member("n1").Id.ToString(CultureInfo.InvariantCulture), text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_process_with_file_locking_disabled_is_rejected()
    {
        Requires.Unix("the switch that turns file locks off");
        await using var cluster = new DispatchCluster(1);
        await cluster.Store.InitializeAsync(CancellationToken.None);

        var (exitCode, text) = await RunSecondAsync(cluster, Path.Combine(cluster.Directory, "n1"), "DOTNET_SYSTEM_IO_DISABLEFILELOCKING");

        Assert.NotEqual(0, exitCode);
        Assert.Contains("file locks have no effect there", text, StringComparison.Ordinal);
        Assert.Contains("DOTNET_SYSTEM_IO_DISABLEFILELOCKING turns locks off: remove it", text, StringComparison.Ordinal);
    }

    /// <summary>Runs a member that must fail to start, until it exits.</summary>
    private static async Task<(int ExitCode, string Output)> RunSecondAsync(DispatchCluster cluster, string directory, string? switchedOn = null)
    {
        using var clusterPort = new ReservedPort();
        using var httpPort = new ReservedPort();
        var output = new ConcurrentQueue<string>();
        await using var second = MemberProcess.Start(
            "n1",
            typeof(TaskDispatch.TaskDispatchOptions).Assembly.Location,
            [
                "--EndWithParent=true",

                // A member waits for a directory for as long as the previous process may take to stop.
                "--shutdownTimeoutSeconds=1",
                "--TaskDispatch:Member=n1",
                $"--TaskDispatch:Address=http://127.0.0.1:{httpPort.Number}",
                $"--TaskDispatch:Store:ConnectionString=Data Source={Path.Combine(cluster.Directory, "other.db")}",
                $"--TaskDispatch:RecordDirectory={Path.Combine(cluster.Directory, "other")}",
                $"--TaskDispatch:LogFile={Path.Combine(cluster.Directory, "other-.clef")}",
                $"--Failover:DataDirectory={directory}",
                $"--Failover:Members:n1=127.0.0.1:{clusterPort.Number}",
            ],
            output.Enqueue,
            new ProcessSurroundings { Environment = switchedOn is null ? new Dictionary<string, string>() : new() { [switchedOn] = "1" } });
        await second.Exited.WaitAsync(TimeSpan.FromSeconds(60), TestContext.Current.CancellationToken);
        return (second.ExitCode, string.Join('\n', output));
    }
}
