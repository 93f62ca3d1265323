using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

/// <summary>What outsiders on the network can read, and how they can affect a cluster.</summary>
public sealed class UntrustedNetworkTests(ITestOutputHelper output)
{
    private const string Election = "dispatcher-of-orders";
    private const int IdleConnections = 2_000;

    private readonly TestAuthority _authority = new();
    private readonly CommandLoad.Counter _load = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>The plaintext case finds the name, which proves that the search works.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_TLS_hides_election_names_and_idle_connections_are_harmless(bool hasCertificates)
    {
        await using var cluster = new TappedCluster(Register, options => Configure(options, hasCertificates));
        await cluster.Members.StartAsync();
        await cluster.Members.WaitForCandidatesAsync(Election);
        var leader = await cluster.Members.WaitForLeaderAsync(Election);
        var leadership = leader.Election(Election).Leadership;
        await WaitForCommandsAsync(cluster.Members);

        var clock = Stopwatch.StartNew();
        int[] ports = [.. cluster.Members.Names.Select(cluster.PortOf)];
        await Task.WhenAll(Enumerable.Range(0, IdleConnections).Select(number => ConnectAndWaitForEndAsync(ports[number % ports.Length])))
            .WaitAsync(cluster.Members.Patience, Cancellation);
        output.WriteLine($"{IdleConnections} idle connections were gone after {clock.Elapsed.TotalSeconds:F1} s");

        await WaitForCommandsAsync(cluster.Members);
        Assert.Same(leadership, leader.Election(Election).Leadership);
        Assert.True(leadership!.IsHeld);
        var seen = string.Concat(cluster.Connections.Select(connection => TextOf(connection.Requests) + TextOf(connection.Responses)));
        Assert.InRange(seen.Length, 10_000, int.MaxValue);
        Assert.Equal(!hasCertificates, seen.Contains(Election, StringComparison.Ordinal));
    }

    private static string TextOf(RecordedBytes bytes) => Encoding.Latin1.GetString(bytes.ToArray());

    /// <summary>Opens a connection that sends nothing, and waits until the port closes it.</summary>
    private static async Task ConnectAndWaitForEndAsync(int port)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, port, Cancellation);
            Assert.Equal(0, await client.GetStream().ReadAsync(new byte[1], Cancellation));
        }
        catch (Exception error) when (error is IOException or SocketException)
        {
            // A reset also closes the connection.
        }
    }

    private void Register(IFailoverBuilder failover)
    {
        failover.AddElection(Election).AddElection(CommandLoad.Election);
        failover.Services.AddSingleton(_load).AddHostedService<CommandLoad>();
    }

    private void Configure(FailoverOptions options, bool hasCertificates)
    {
        TolerantTimings.ApplyWithStableCoordinator(options);
        if (hasCertificates)
        {
            var certificate = _authority.Issue(options.Member!);
            options.Tls.UseCertificates(() => certificate, () => new X509Certificate2Collection { _authority.Root });
        }
    }

    private Task WaitForCommandsAsync(TestCluster cluster)
    {
        var done = _load.Done;
        return cluster.WaitUntilAsync(() => _load.Done > done + 10, () => $"{_load.Done - done} commands were done");
    }
}
