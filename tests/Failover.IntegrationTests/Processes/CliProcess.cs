using System.Net.Http.Headers;
using Failover.Testing;
using TaskDispatch.Cluster;

namespace Failover.IntegrationTests.Processes;

/// <summary>Runs the CLI against a cluster, either as a member or as an operator's client.</summary>
internal static class CliProcess
{
    private const string Token = "a-token-for-alice";

    private static readonly string Program = Path.Combine(AppContext.BaseDirectory, "Failover.Cli.dll");

    /// <summary>Starts a standalone voter instead of an application. The caller disposes it.</summary>
    public static MemberProcess Serve(DispatchCluster cluster, string name, params string[] settings) => cluster.Start(
        name,
        $"{name}.out",
        [
            "serve",
            "--member",
            name,
            "--members",
            string.Join(',', cluster.Names.Select(member => $"{member}={cluster.Place(member).ClusterAddress}")),
            "--data",
            cluster.DataDirectory(name),
            "--http",
            cluster.Address(name),
            $"--Operators:alice={Token}",
            .. settings,
        ],
        Program);

    /// <summary>A client that standalone voters authorize.</summary>
    public static HttpClient CreateClient() => new()
    {
        Timeout = TimeSpan.FromSeconds(1),
        DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", Token) },
    };

    /// <summary>Runs a command through a member, and returns its exit code.</summary>
    public static async Task<int> RunAsync(DispatchCluster cluster, string member, params string[] command)
    {
        await using var tool = cluster.Start(
            member, "tool.out", [.. command, "--server", cluster.Address(member), "--token", Token, "--timeout", "5m"], Program);
        await tool.Exited.WaitAsync(TestContext.Current.CancellationToken);
        return tool.ExitCode;
    }
}
